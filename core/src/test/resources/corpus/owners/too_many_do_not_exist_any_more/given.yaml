story: "The upgrade goes on, and nobody changes the list: no quorum comes back by itself."
proves: [B5]
group: {nodes: [n202, n208, n214]}
nodes: {n202: "missing, up for 10m", n208: "missing, up for 5m"}
record: {epoch: 2, claim: released n208 because QuorumLost}
