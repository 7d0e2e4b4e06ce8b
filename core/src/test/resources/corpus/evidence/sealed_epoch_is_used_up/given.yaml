story: "Nobody could follow, so the claim is still held. Nobody will have votes under its epoch again: the group needs another one."
group: {nodes: [n202, n208, n214]}
nodes:
  n208: online, cordoned
  n214: online, cordoned
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202, stopped by SelfFenced
  votes: [db-0]
