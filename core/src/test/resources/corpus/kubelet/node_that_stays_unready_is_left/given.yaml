story: "The node has been not Ready for the grace period, and its votes can be revoked."
group: {nodes: [n202, n208, n214]}
nodes: {n202: not-ready 25s}
record: {epoch: 1, claim: held n202, instances: ["db-0 on n202"], votes: [db-0]}
pods: {db-0: "on n202, held, epoch 1, ready"}
agents: [halts db-0, lease held, revocable]
