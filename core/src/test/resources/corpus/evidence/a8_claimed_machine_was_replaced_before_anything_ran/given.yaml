story: "The claimed node is another machine by now, and nothing was bound to it yet: the claim is given up."
proves: [A8]
group: {nodes: [n202, n208, n214]}
nodes:
  n202: online, another machine, boot 2
record:
  epoch: 1
  claim: held n202
pods:
  db-0: gated, held
