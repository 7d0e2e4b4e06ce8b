story: "The pod of a CronJob is starting."
group: {nodes: [n202, n208, n214], resources: [main, cron]}
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
  - cron-1 on n202, resource cron, unready
pods:
  db-0: on n202, held, epoch 1, ready
  cron-1: on n202, held, epoch 1, resource cron, not-ready 5s
workloads: {cron: Job cron-1}
next: {scheduled: [cron]}
