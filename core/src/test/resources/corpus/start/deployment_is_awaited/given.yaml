story: "Quorate can read a Deployment, and waits for its next pod."
group: {nodes: [n1, n2, n3]}
workload: Deployment db
record:
  epoch: 3
  claim: held n1
  since: 3m
