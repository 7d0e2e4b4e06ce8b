story: "No unmount is reported, but the votes expire, and the guard flushes the volume."
proves: [I1]
group: {nodes: [n202, n208, n214]}
nodes: {n202: "online"}
shared: {db-0: volume data has the access mode ReadWriteMany}
record:
  epoch: 1
  claim: released n202 because Stopped
  instances: ["db-0 on n202"]
  votes: {pods: [db-0], watchdog: 5, watched: {db-0: boot-1}}
pods: {db-0: "on n202, held, epoch 1, deleted, failed by kubelet"}
agents: [absent n202, watchdog 5]
storage: {watchdog: usable, pods: {db-0: {armed: 1, boot: boot-1}}}
