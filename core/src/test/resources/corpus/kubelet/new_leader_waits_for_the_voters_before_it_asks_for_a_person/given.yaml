story: "The leading operator was lost together with the active node. The agents have not found the new leader yet, so nobody has to act."
group: {nodes: [n202, n208, n214]}
nodes: {n202: silent 25s}
record: {epoch: 1, claim: held n202, instances: ["db-0 on n202"], votes: [db-0]}
pods: {db-0: "on n202, held, epoch 1, ready"}
agents: [absent n202 and n208 and n214, connecting]
