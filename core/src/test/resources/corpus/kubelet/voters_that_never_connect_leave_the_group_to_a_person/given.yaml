story: "The active node is lost, and the other nodes' agents have had time to connect but have not. Their votes cannot prove the stop."
group: {nodes: [n202, n208, n214]}
nodes: {n202: silent 25s}
record: {epoch: 1, claim: held n202, instances: ["db-0 on n202"], votes: [db-0]}
pods: {db-0: "on n202, held, epoch 1, ready"}
agents: [absent n202 and n208 and n214]
