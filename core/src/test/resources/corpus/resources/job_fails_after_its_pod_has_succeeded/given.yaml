story: "A Job's deadline was over, and its process ended in good order: it has not done its work, and a person is needed."
proves: [I6]
group: {nodes: [n202, n208, n214]}
record: {epoch: 1, claim: held n202, workloads: {main: Job db}, finished: {main: db}}
workload: "failed: Job db has ended: Failed; delete it, and create it again"
