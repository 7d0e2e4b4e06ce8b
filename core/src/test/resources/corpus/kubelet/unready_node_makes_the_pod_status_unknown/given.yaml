story: "The container runtime hangs, so the kubelet no longer updates the pod. The group is not reported as ready."
group: {nodes: [n202, n208, n214]}
nodes: {n202: not-ready 5s}
record: {epoch: 1, claim: held n202, instances: ["db-0 on n202"], votes: [db-0]}
pods: {db-0: "on n202, held, epoch 1, ready"}
agents: [halts db-0, lease held, revocable]
