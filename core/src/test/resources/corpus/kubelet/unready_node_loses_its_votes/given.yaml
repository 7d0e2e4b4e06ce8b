story: "The kubelet sends heartbeats, but cannot stop the deleted pod."
group: {nodes: [n202, n208, n214]}
nodes: {n202: not-ready 25s}
record: {epoch: 1, claim: released n202 because NotReady, instances: ["db-0 on n202, stopping in boot 1"], votes: [db-0]}
pods: {db-0: "on n202, held, epoch 1, deleted, running"}
agents: [halts db-0, lease held, revocable]
