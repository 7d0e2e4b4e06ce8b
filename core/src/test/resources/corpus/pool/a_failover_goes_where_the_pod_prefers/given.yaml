story: "The group does not wait for a better list, and passes over the owner that the pod likes less."
group: {nodes: [n1, n2, n3], pool: "3 owners"}
nodes: {n1: silent 25s, n2: crowded 100}
record: {epoch: 3, claim: released n1 because NodeSilent}
pods:
  db-0: gated, held
