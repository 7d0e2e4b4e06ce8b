story: "The second one was deleted a moment ago, and may be registered anew."
proves: [B5]
group: {nodes: [n202, n208, n214]}
nodes: {n202: "missing, up for 10m", n208: missing}
record: {epoch: 2, claim: released n208 because QuorumLost}
