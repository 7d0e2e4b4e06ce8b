story: "After the orderly stop, the group claims the healthy owner."
group: {nodes: [n1, n2, n3]}
nodes: {n1: unhealthy 1m, n2: "allotted 4"}
record: {epoch: 3, claim: released n1 because NodeUnhealthy}
pods:
  db-0: gated, held
