story: "One of two nodes is lost, and the voter breaks the tie."
group: {nodes: [n202, n208, n214], voters: [n214]}
nodes: {n202: silent 60s}
record: {epoch: 1, claim: released n202 because NodeSilent}
pods: {db-0: "gated, held"}
