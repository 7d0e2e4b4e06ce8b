story: "The votes were withdrawn, so the pod runs without a deadline until its agent has a new lease."
group: {nodes: [n202, n208, n214]}
nodes: {n202: "online, allotted 2"}
record: {epoch: 1, claim: held n202, instances: [db-0 on n202], votes: withdrawn}
pods: {db-0: "on n202, held, epoch 1, ready"}
agents: [loose db-0, outdated, voters n202 and n208 and n214]
