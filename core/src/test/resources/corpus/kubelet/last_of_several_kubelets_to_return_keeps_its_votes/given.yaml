story: "All kubelets were down, and two have just returned. The third gets a grace period too."
group: {nodes: [n202, n208, n214]}
nodes: {n202: silent 10m, n208: "online, up for 3s", n214: "online, up for 2s"}
record: {epoch: 1, claim: held n202, instances: ["db-0 on n202"], votes: [db-0]}
pods: {db-0: "on n202, held, epoch 1, ready"}
agents: [halts db-0, lease held, revocable]
