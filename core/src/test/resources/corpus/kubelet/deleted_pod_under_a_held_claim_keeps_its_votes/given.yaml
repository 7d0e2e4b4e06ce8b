story: "Somebody has deleted the pod, and the group has not yet decided to leave the node."
group: {nodes: [n202, n208, n214]}
nodes: {n202: silent 21s}
record: {epoch: 1, claim: held n202, instances: ["db-0 on n202, stopping in boot 1"], votes: [db-0]}
pods: {db-0: "on n202, held, epoch 1, deleted, running"}
agents: [halts db-0, lease held, revocable]
