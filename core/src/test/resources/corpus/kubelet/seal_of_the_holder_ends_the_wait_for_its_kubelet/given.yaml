story: "The agent of the active node has sealed the epoch too. It is alive, so it has frozen the pod."
group: {nodes: [n202, n208, n214]}
nodes: {n202: not-ready 35s}
record: {epoch: 1, claim: released n202 because NotReady, instances: ["db-0 on n202, stopping in boot 1"], votes: [db-0]}
pods: {db-0: "on n202, held, epoch 1, deleted, running"}
agents: [free, asked, sealed, revocable, holder has sealed]
