story: "The controller of another operator has created no pod for three minutes."
group: {nodes: [n1, n2, n3]}
workload: Rollout.argoproj.io db
record:
  epoch: 3
  claim: held n1
  since: 3m
