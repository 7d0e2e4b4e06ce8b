story: "The allocation on the drained node tells groups of a lower priority what to leave free on n2."
group: {nodes: [n1, n2, n3]}
nodes: {n1: "cordoned, allotted 3"}
record: {epoch: 3, claim: released n1 because Cordoned, since: 1s}
pods:
  db-0: gated, held, asks cpu 2
