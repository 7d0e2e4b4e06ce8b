story: "The next owner is ready, but the third agent is down, and one voter cannot seal the epoch."
group: {nodes: [n202, n208, n214]}
record: {epoch: 1, claim: held n202, instances: [db-0 on n202], votes: [db-0]}
pods: {db-0: "on n202, held, epoch 1, ready"}
agents: [halts db-0, lease held, awaited, absent n214]
