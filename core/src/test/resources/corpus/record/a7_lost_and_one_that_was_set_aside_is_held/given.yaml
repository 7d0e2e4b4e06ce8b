story: "The record is lost, and a pod at the gate is held, which its workload does not want any more: another operator may be about to open it."
proves: [A7]
group: {nodes: [n202, n208, n214], shownEpoch: 3}
record: absent
pods:
  db-0: gated
  db-1: "gated, held before, aside: StatefulSet db removes it once db-0 is ready"
