story: "No pod has waited long, but the group has been rejected for 90 seconds."
group: {nodes: [n1, n2, n3]}
record:
  epoch: 3
  claim: held n1
  instances: ["db-0 on n1, unready"]
  avoided: ["n2 for 4m because Unschedulable: Too many pods"]
  history: [3 from n2 to n1 because Unschedulable 1s ago, 2 from n3 to n2 because NodeSilent 90s ago]
pods:
  db-0: unbound, held, epoch 3
