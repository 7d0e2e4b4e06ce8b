story: "All kubelets have stopped, and the active one had sent its last heartbeat first."
group: {nodes: [n202, n208, n214]}
nodes: {n202: silent 23s, n208: silent 14s, n214: silent 12s}
record: {epoch: 1, claim: held n202, instances: ["db-0 on n202"], votes: [db-0]}
pods: {db-0: "on n202, held, epoch 1, ready"}
agents: [halts db-0, lease held, revocable]
