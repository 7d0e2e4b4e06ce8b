story: "The agent has wrongly taken the pod for stopped."
proves: [I1]
group: {nodes: [n202, n208, n214]}
nodes: {n202: "online, allotted 1"}
shared: {db-0: volume data has the access mode ReadWriteMany}
record:
  epoch: 1
  claim: held n202
  instances: ["db-0 on n202"]
  votes: {pods: [db-0], watchdog: 5, watched: {db-0: boot-1}}
pods: {db-0: "on n202, ready, held, epoch 1"}
agents: [there, awaited, lease held, halts db-0, watchdog 5, voters n202 and n208 and n214]
storage: {watchdog: usable, pods: {db-0: {armed: 1, boot: boot-1, unmounted: true}}}
