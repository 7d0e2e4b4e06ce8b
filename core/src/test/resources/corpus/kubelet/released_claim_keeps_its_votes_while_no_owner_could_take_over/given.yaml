story: "The other owners were cordoned after the release. The deleted pod still serves."
group: {nodes: [n202, n208, n214]}
nodes: {n202: silent 25s, n208: "online, cordoned", n214: "online, cordoned"}
record: {epoch: 1, claim: released n202 because NodeSilent, instances: ["db-0 on n202, stopping in boot 1"], votes: [db-0]}
pods: {db-0: "on n202, held, epoch 1, deleted, running"}
agents: [halts db-0, lease held, revocable]
