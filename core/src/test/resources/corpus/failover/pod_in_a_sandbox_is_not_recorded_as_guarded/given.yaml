story: "The agent guards a pod that has a RuntimeClass. The record omits it, so that no seal counts even after the pod object is gone."
group: {nodes: [n202, n208, n214]}
runtimeClasses: {db-0: kata}
record: {epoch: 1, claim: held n202, instances: [db-0 on n202]}
pods: {db-0: "on n202, ready, held, epoch 1"}
agents: [there, awaited, halts db-0]
