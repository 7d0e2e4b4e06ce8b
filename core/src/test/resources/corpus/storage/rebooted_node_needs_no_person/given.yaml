story: "The kubelet is back from a reset before the agent. It can report the stop."
proves: [I6]
group: {nodes: [n202, n208, n214]}
nodes: {n202: "online, boot 2"}
shared: {db-0: volume data has the access mode ReadWriteMany}
record:
  epoch: 1
  claim: held n202
  instances: ["db-0 on n202, boot 2"]
  votes: {pods: [db-0], watchdog: 5, watched: {db-0: boot-1}}
pods: {db-0: "on n202, held, epoch 1, running"}
agents: [awaited, free, apart n202, watchdog 5]
storage: unreported
