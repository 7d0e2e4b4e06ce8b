story: "A CronJob's last run has ended well: until the next one the group is ready, and what comes after it may start."
proves: [I6]
group: {nodes: [n202, n208, n214], resources: [main, cron after main, report after cron]}
nodes: {n202: fenceable}
record: {epoch: 1, claim: held n202, instances: [web on n202, "report on n202, resource report"]}
pods: {web: "on n202, ready, held, epoch 1", report: "on n202, ready, held, epoch 1, resource report"}
workload: Deployment web
workloads: {cron: "done: Job cron-1 has ended: Complete", report: Deployment report}
