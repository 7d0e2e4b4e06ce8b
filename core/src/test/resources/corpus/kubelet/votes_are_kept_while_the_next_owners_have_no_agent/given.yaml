story: "Even an obstacle that will pass keeps the instance running."
group: {nodes: [n202, n208, n214]}
nodes: {n202: silent 25s}
record: {epoch: 1, claim: held n202, instances: ["db-0 on n202"], votes: [db-0]}
pods: {db-0: "on n202, held, epoch 1, ready"}
agents: [halts db-0, lease held, revocable, awaited, absent n208 and n214]
