story: "The record was made anew; another operator may be about to open the gate of a pod that the lost one admitted, so the pod is changed before it is claimed."
proves: [A7, A4]
group: {nodes: [n202, n208, n214]}
record:
  epoch: 1
pods:
  db-0: gated, held before
