story: "The agent has confirmed the voters, and the pod cannot start without it."
group: {nodes: [n202, n208, n214]}
nodes: {n202: "online, allotted 1"}
record: {epoch: 1, claim: held n202, instances: ["db-0 on n202, unready, for 1s"]}
pods: {db-0: "gated, held"}
agents: [there, awaited, confirmed, voters n202 and n208 and n214]
