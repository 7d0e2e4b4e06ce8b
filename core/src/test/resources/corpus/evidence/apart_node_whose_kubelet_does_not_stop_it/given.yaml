story: "The agent hangs, the group accepts no proof by votes, and the kubelet can't end what is halted: a person is needed."
proves: [I6]
group: {nodes: [n202, n208, n214], accepts: [NodeFenced, Attested]}
record: {epoch: 1, claim: released n202 because NodeSilent, instances: ["db-0 on n202, stopping in boot 1"], votes: [db-0]}
pods: {db-0: "on n202, held, epoch 1, running, deleted 2m ago"}
agents: [halts db-0, apart n202, free, voteless 3m]
