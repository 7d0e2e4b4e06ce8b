story: "The Node objects of one node and of the voter are deleted. The suggested command edits both lists."
group: {nodes: [n202, n208, n214], voters: [n214]}
nodes: {n202: "missing, up for 10m", n214: "missing, up for 5m"}
record: {epoch: 2, claim: released n208 because QuorumLost}
