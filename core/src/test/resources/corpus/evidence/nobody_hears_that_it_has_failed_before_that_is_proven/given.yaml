story: "The same, and its stop is not proven yet."
proves: [A3]
group: {nodes: [n202, n208, n214]}
nodes: {n202: "silent 60s, fenceable, fence running of boot 1 covers db-0"}
record: {epoch: 1, claim: released n202 because NodeSilent, instances: ["db-0 on n202, stopping in boot 1"]}
pods: {db-0: "on n202, held, epoch 1, running, deleted, awaited by batch.kubernetes.io/job-tracking"}
workload: Job db
