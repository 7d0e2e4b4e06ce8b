story: "The other nodes have lost the tainted node, but its last heartbeat is recent, so the taint is no evidence yet."
group: {nodes: [n202, n208, n214], accepts: [OutOfService]}
nodes: {n202: "silent 9s, out-of-service"}
record: {epoch: 1, claim: released n202 because NodeSilent, instances: ["db-0 on n202, stopping in boot 1"], votes: [db-0]}
pods: {db-0: "on n202, held, epoch 1, deleted, running"}
agents: [apart n202, free]
