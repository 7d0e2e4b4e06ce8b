story: "The Deployment's pod is gone, and the next one still to come: the CronJob's pod that waits beside it is not let through instead."
proves: [A2]
group: {nodes: [n202, n208, n214]}
record: {epoch: 1, claim: held n202}
pods:
  cron: "gated, aside: Job cron-1 is another workload"
workload: Deployment web
