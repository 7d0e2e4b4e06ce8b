story: "The watchdog was enabled under a running pod, and is about to be armed. The group does not ask for a fencing method."
proves: [I1]
group: {nodes: [n202, n208, n214]}
nodes: {n202: "online, allotted 1"}
shared: {db-0: volume data has the access mode ReadWriteMany}
record:
  epoch: 1
  claim: held n202
  instances: ["db-0 on n202"]
  votes: {pods: [db-0], watchdog: 5}
pods: {db-0: "on n202, ready, held, epoch 1"}
agents: [there, awaited, lease held, halts db-0, watchdog 5, voters n202 and n208 and n214]
storage: {watchdog: usable}
