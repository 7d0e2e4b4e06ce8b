story: "Its node has lost the votes, and nobody could follow. What is not deleted goes on there once the node is back: nobody takes its epoch away."
group: {nodes: [n202, n208, n214]}
nodes:
  n202: silent 60s
  n208: online, cordoned
  n214: online, cordoned
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
  votes: [db-0]
pods:
  db-0: on n202, held, epoch 1, ready
agents: [halts db-0, free]
