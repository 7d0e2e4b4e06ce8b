story: "The kubelets of both other owners are dead, but their agents vote. The instance is not suspended."
group: {nodes: [n202, n208, n214]}
nodes: {n208: silent 60s, n214: silent 60s}
record: {epoch: 1, claim: held n202, instances: ["db-0 on n202"], votes: [db-0]}
pods: {db-0: "on n202, held, epoch 1, ready"}
agents: [halts db-0, lease held, revocable]
