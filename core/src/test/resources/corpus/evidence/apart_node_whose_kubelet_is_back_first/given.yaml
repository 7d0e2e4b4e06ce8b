story: "A node is back, and its kubelet is heard before its agent: the pod stays, and is about to go on."
proves: [I6]
group: {nodes: [n202, n208, n214], accepts: [NodeFenced, Attested]}
nodes: {n202: "online, up for 2s"}
record: {epoch: 1, claim: held n202, instances: [db-0 on n202], votes: [db-0]}
pods: {db-0: "on n202, held, epoch 1, ready"}
agents: [halts db-0, apart n202, free, voteless 60s]
