story: "The kubelet has outlived the votes, so agent and guard may both be dead. The watchdog needs neither."
proves: [I6]
group: {nodes: [n202, n208, n214]}
nodes: {n202: "online"}
shared: {db-0: volume data has the access mode ReadWriteMany}
record:
  epoch: 1
  claim: released n202 because NodeSilent
  instances: ["db-0 on n202"]
  votes: {pods: [db-0], watchdog: 5, watched: {db-0: boot-1}}
pods: {db-0: "on n202, held, epoch 1, deleted, running"}
agents: [sealed, voteless 25s, apart n202, watchdog 5]
storage: unreported
