story: "The agent has found no permit for a pod that is running, so the node has not just rebooted."
group: {nodes: [n202, n208, n214]}
record: {epoch: 1, claim: held n202, instances: ["db-0 on n202, restarts 1"], votes: [db-0]}
pods: {db-0: "on n202, held, epoch 1, ready"}
agents: [there, awaited, confirmed, unrequested db-0, lease held]
