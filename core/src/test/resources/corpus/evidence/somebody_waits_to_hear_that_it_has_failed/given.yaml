story: "A Job keeps its pod until somebody says that it has failed, and the node that should is fenced: Quorate says it."
proves: [I6, B3]
group: {nodes: [n202, n208, n214]}
nodes: {n202: silent 60s}
record: {epoch: 1, claim: released n202 because NodeSilent, instances: ["db-0 on n202, stopped by NodeFenced"]}
pods: {db-0: "on n202, held, epoch 1, running, deleted, awaited by batch.kubernetes.io/job-tracking"}
workload: Job db
