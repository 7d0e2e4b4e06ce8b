story: "The record is lost while the group is deleted, and a deleted pod is on a silent node: it goes back into a record, and is not released."
proves: [A7]
group: {nodes: [n202, n208, n214], deleting: true}
nodes:
  n202: silent 30s
record: absent
pods:
  db-0: on n202, held, epoch 3, deleted, running
