story: "The config has a watchdog, but the node never confirmed it."
proves: [I1]
group: {nodes: [n202, n208, n214]}
nodes: {n202: "silent 60s"}
shared: {db-0: volume data has the access mode ReadWriteMany}
record:
  epoch: 1
  claim: released n202 because NodeSilent
  instances: ["db-0 on n202, stopping in boot 1"]
  votes: {pods: [db-0], watchdog: 5}
pods: {db-0: "on n202, held, epoch 1, deleted, running"}
agents: [sealed, watchdog 5]
storage: unreported
