story: "The operator lost the API server together with the node. Since it is back, the kubelet has missed a renewal."
group: {nodes: [n202, n208, n214]}
nodes: {n202: "unproven 0s, overdue"}
record: {epoch: 1, claim: released n202 because NodeSilent, instances: ["db-0 on n202, stopping in boot 1"], votes: [db-0]}
pods: {db-0: "on n202, held, epoch 1, deleted, running"}
agents: [apart n202, free, sealed]
