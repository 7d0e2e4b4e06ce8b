story: "The container runtime hangs and the instance dies. The node is still Ready, but its agent sees the empty cgroup."
group: {nodes: [n202, n208, n214]}
record: {epoch: 1, claim: held n202, instances: ["db-0 on n202"], votes: [db-0]}
pods: {db-0: "on n202, held, epoch 1, ready"}
agents: [halts db-0, lease held, revocable, exited db]
