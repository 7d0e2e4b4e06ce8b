story: "An autoscaler has tainted the active node, and evicted the database: the next pod starts on another owner at once."
group: {nodes: [n202, n208, n214]}
nodes:
  n202: online, barrier taint karpenter.sh/disrupted:NoSchedule is not tolerated
record:
  epoch: 1
  claim: held n202
pods:
  db-0: gated
