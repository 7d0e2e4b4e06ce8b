story: "The deleted group's record is lost, and its node is silent: what may run there is written down first."
proves: [A7]
group: {nodes: [n202, n208, n214], deleting: true}
nodes:
  n202: silent 10m
record: absent
pods:
  db-0: on n202, held, epoch 3, ready
