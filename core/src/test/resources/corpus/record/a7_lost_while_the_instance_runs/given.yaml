story: The record was deleted; the running pod bears epoch 4.
proves: [A7, I3]
group: {nodes: [n202, n208, n214], shownEpoch: 4}
nodes:
  n202: online, allotted 4
record: absent
pods:
  db-0: on n202, held, epoch 4, ready
