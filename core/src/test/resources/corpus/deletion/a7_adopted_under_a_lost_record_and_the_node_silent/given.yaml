story: "The record tells of the pod as found; it was adopted under an earlier record, and shows its epoch. Its entry is put right, not doubled."
proves: [A7]
group: {nodes: [n202, n208, n214], deleting: true}
nodes:
  n202: silent 30s, allotted 1
record:
  epoch: 0
  instances:
  - db-0 on n202, found
pods:
  db-0: on n202, held, epoch 1, ready
