story: "Quorate can read a ReplicaSet, and waits for its next pod."
group: {nodes: [n1, n2, n3]}
workload: ReplicaSet db
record:
  epoch: 3
  claim: held n1
  since: 3m
