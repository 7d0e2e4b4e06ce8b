story: "The pod may still run under the previous epoch, whose lock is too short for a reset."
proves: [I1]
group: {nodes: [n202, n208, n214]}
nodes: {n202: "silent 60s"}
shared: {db-0: volume data has the access mode ReadWriteMany}
record:
  epoch: 2
  claim: released n202 because NodeSilent
  instances: ["db-0 on n202, stopping in boot 1"]
  votes: {pods: [db-0], watchdog: 5, previous: [n202, n208, n214], watched: {db-0: boot-1}}
pods: {db-0: "on n202, held, epoch 2, deleted, running"}
agents: [sealed, watchdog 5]
storage: unreported
