story: "Its container has crashed after the reboot, which is no reason to replace the pod."
group: {nodes: [n202, n208, n214]}
record: {epoch: 1, claim: held n202, instances: ["db-0 on n202, restarts 1"], votes: [db-0]}
pods: {db-0: "on n202, held, epoch 1, restarts 1"}
agents: [there, awaited, confirmed, unrequested db-0, lease held]
