story: "The agent hangs, and the group accepts no proof by votes: the kubelet is asked to stop what is halted."
proves: [I6]
group: {nodes: [n202, n208, n214], accepts: [NodeFenced, Attested]}
record: {epoch: 1, claim: held n202, instances: [db-0 on n202], votes: [db-0]}
pods: {db-0: "on n202, held, epoch 1, ready"}
agents: [halts db-0, apart n202, free, voteless 60s]
