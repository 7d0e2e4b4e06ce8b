story: "A webhook may be on its way to another node, too: nobody is called for that."
proves: [I6]
group: {nodes: [n202, n208, n214]}
record: {epoch: 1, claim: held n202}
workload: "refused 5s ago: Deployment db: failed calling webhook"
