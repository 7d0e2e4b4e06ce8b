story: "The StatefulSet is being replaced, and its database still stops: nobody else gets the room that the next one needs."
group: {nodes: [n202, n208, n214]}
nodes:
  n202: online, allotted 1 for cpu 3
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
workload: none
pods:
  db-0: on n202, held, epoch 1, deleted, running
