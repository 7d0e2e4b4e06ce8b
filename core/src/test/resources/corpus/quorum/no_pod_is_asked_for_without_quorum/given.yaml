story: "The next pod was refused, and the group has no quorum any more: nobody has it made."
proves: [I2]
group: {nodes: [n202, n208, n214], onLoss: Freeze}
nodes: {n208: silent 60s, n214: silent 60s}
record: {epoch: 1, claim: held n202}
workload: "refused 30s ago: Deployment db: exceeded quota"
