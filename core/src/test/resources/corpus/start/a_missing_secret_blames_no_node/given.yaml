story: "A Secret is missing on every node, so the start timeout does not move the group."
group: {nodes: [n1, n2, n3]}
next: {failures: {db-0: "EVERYWHERE FailedMount: secret tls not found"}}
record:
  epoch: 3
  claim: held n1
  instances: ["db-0 on n1, unready"]
pods:
  db-0: on n1, held, epoch 3, not-ready 11m
