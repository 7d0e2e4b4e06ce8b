story: "The cause is more likely the control plane than the node."
group: {nodes: [n202, n208, n214]}
nodes: {n202: together 40s}
record: {epoch: 1, claim: held n202, instances: ["db-0 on n202"], votes: [db-0]}
pods: {db-0: "on n202, held, epoch 1, ready"}
agents: [halts db-0, lease held, revocable]
