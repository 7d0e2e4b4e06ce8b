story: "A CronJob's pod carries the label of the group's Deployment: the group goes on, and says what would let it run."
proves: [A2, I6]
group: {nodes: [n202, n208, n214]}
nodes: {n202: fenceable}
record: {epoch: 1, claim: held n202, instances: [web on n202]}
pods:
  web: on n202, ready, held, epoch 1
  cron: "gated, aside: Job cron-1 is another workload, asks cpu 64"
workload: Deployment web
