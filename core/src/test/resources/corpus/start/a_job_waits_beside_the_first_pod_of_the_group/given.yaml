story: "The first pods of a Deployment and of a hook Job with its label come together: the Deployment's is let through, the Job's waits."
proves: [A2]
group: {nodes: [n202, n208, n214]}
record: {epoch: 1, claim: held n202}
pods:
  web: gated
  hook: "gated, aside: Job hook is another workload"
workload: Deployment web
