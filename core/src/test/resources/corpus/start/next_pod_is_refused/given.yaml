story: "A quota takes no pod for the workload: its controller tries again at once, and the group says why it does not run."
proves: [I6]
group: {nodes: [n202, n208, n214]}
record: {epoch: 1, claim: held n202}
workload: "refused 30s ago: Deployment db: exceeded quota"
