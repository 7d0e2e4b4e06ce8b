story: "A CronJob's last run has failed: the group is not ready."
proves: [I6]
group: {nodes: [n202, n208, n214], resources: [main, cron after main]}
record: {epoch: 1, claim: held n202, instances: [web on n202]}
pods: {web: "on n202, ready, held, epoch 1"}
workload: Deployment web
workloads: {cron: "failed-this-time: Job cron-1 has ended: Failed"}
