story: "The write that begins the new epoch also records both configs, so that the node can be lost at any moment."
group: {nodes: [n202, n208, n214]}
nodes: {n202: "online, allotted 2"}
record: {epoch: 1, claim: held n202, instances: [db-0 on n202], votes: [db-0]}
pods: {db-0: "on n202, held, epoch 1, ready"}
agents: [halts db-0, outdated, voters n202 and n208 and n214]
