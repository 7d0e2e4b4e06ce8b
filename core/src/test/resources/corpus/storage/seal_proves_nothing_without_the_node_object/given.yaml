story: "The Node object is gone, so nothing shows whether the machine has booted again."
proves: [I1]
group: {nodes: [n202, n208, n214]}
nodes: {n202: "missing"}
shared: {db-0: volume data has the access mode ReadWriteMany}
record:
  epoch: 1
  claim: released n202 because NodeSilent
  instances: ["db-0 on n202, stopping in boot 1"]
  votes: {pods: [db-0], watchdog: 5, watched: {db-0: boot-1}}
pods: {db-0: "on n202, held, epoch 1, deleted, running"}
agents: [sealed, watchdog 5]
storage: unreported
