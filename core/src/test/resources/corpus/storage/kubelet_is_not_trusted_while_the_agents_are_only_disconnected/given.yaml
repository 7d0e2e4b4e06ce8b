story: "No agent reaches the operator, but the watchdog may still be armed. A new epoch could reset the node during a slow unmount."
proves: [I6]
group: {nodes: [n202, n208, n214]}
nodes: {n202: "online"}
shared: {db-0: volume data has the access mode ReadWriteMany}
record:
  epoch: 1
  claim: released n202 because Stopped
  instances: ["db-0 on n202"]
  votes: {pods: [db-0], watchdog: 5, watched: {db-0: boot-1}}
pods: {db-0: "on n202, held, epoch 1, deleted, failed by kubelet"}
agents: [absent n202, watchdog 5, obstructs n208]
storage: {watchdog: usable, pods: {db-0: {armed: 1, boot: boot-1}}}
