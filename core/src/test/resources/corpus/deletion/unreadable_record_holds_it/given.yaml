story: "The record cannot be read: nobody knows what is in doubt, so nothing is released."
group: {nodes: [n202, n208, n214], deleting: true}
record: "schema 2, this operator knows 1"
pods:
  db-0: on n202, held, epoch 3, deleted, running
