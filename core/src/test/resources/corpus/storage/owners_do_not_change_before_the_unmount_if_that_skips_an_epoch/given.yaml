story: "The node was removed from spec.nodes while new voters were about to begin. A higher epoch would end the watch of the terminating pod."
proves: [I6]
group: {nodes: [n208, n214, n220]}
nodes: {n202: "online, allotted 2"}
shared: {db-0: volume data has the access mode ReadWriteMany}
record:
  epoch: 1
  owners: [n202, n208, n214]
  claim: released n202 because Stopped
  instances: ["db-0 on n202"]
  votes: {pods: [db-0], watchdog: 5, watched: {db-0: boot-1}}
pods: {db-0: "on n202, held, epoch 1, deleted, running"}
agents: [lease held, watchdog 5]
storage: {watchdog: usable, pods: {db-0: {armed: 1, boot: boot-1}}}
