story: "The node still sends heartbeats after the wait, so the pod may start there."
group: {nodes: [n202, n208, n214]}
nodes: {n202: "online, allotted 1"}
record: {epoch: 1, claim: held n202, instances: ["db-0 on n202, unready"]}
pods: {db-0: "gated, held"}
agents: [there, awaited, voters n202 and n208 and n214]
