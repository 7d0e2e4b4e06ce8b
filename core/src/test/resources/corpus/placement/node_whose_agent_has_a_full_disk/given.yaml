story: "The group's pod waits for an agent wherever it starts, and that of the first node can't write down what it is told."
group: {nodes: [n202, n208, n214]}
record: {epoch: 0}
pods:
  db-0: gated, held
agents: [troubled n202, awaited]
