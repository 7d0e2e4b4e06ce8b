story: "With spec.nodes the order is the choice of the user, and the status says so."
group: {nodes: [n1, n2, n3]}
nodes: {n1: "unpreferred 100, fenceable", n2: unpreferred 100}
record:
  epoch: 3
  claim: held n1
  instances: [db-0 on n1]
pods:
  db-0: on n1, held, epoch 3, ready
