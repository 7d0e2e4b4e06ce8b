story: "The record is lost, and the pod runs: known again first, then released."
proves: [A7]
group: {nodes: [n202, n208, n214], deleting: true}
record: absent
pods:
  db-0: on n202, held, epoch 3, ready
