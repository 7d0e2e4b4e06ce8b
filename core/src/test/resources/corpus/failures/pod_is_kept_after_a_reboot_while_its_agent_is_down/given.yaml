story: "A new pod would run into the same back-off."
group: {nodes: [n202, n208, n214]}
record: {epoch: 1, claim: held n202, instances: ["db-0 on n202, restarts 1"], votes: [db-0]}
pods: {db-0: "on n202, held, epoch 1"}
agents: [awaited, absent n202, unrequested db-0, lease held]
