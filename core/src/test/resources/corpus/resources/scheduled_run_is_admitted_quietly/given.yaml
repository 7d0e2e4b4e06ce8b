story: "A CronJob has created its pod."
group: {nodes: [n202, n208, n214], resources: [main, cron]}
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
  cron-1: gated, held, resource cron
workloads: {cron: Job cron-1}
next: {scheduled: [cron]}
