story: "The epoch was sealed, and then the node came back. Its kubelet cannot stop the frozen pod, whose name the next pod needs."
group: {nodes: [n202, n208, n214]}
record: {epoch: 1, claim: released n202 because NodeSilent, instances: ["db-0 on n202, stopped by SelfFenced"], votes: [db-0]}
pods: {db-0: "on n202, held, epoch 1, deleted, running"}
agents: [there, awaited, sealed]
