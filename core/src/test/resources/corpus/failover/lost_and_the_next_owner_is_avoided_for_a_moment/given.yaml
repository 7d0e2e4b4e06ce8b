story: "The active node is silent, and the only owner that is left is avoided for two more minutes: long enough to prove the stop."
group: {nodes: [n202, n208, n214]}
nodes:
  n202: silent 40s, fenceable
  n214: online, cordoned
record:
  epoch: 1
  claim: held n202
  avoided: ["n208 for 2m because 3 failures of main"]
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
