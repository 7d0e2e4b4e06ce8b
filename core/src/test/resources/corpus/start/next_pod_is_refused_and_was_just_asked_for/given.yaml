story: "The same, and its controller was just told to try again: nothing is written."
proves: [I6]
group: {nodes: [n202, n208, n214]}
record: {epoch: 1, claim: held n202}
workload: "woken 30s ago: Deployment db: exceeded quota"
