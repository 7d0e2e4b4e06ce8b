story: "One node is lost and the other is cordoned. The group has quorum, but stays down."
group: {nodes: [n202, n208, n214], voters: [n214]}
nodes: {n202: silent 60s, n208: "online, cordoned"}
record: {epoch: 1, claim: released n202 because NodeSilent}
pods: {db-0: "gated, held"}
