story: "The agent got votes without expiry just before the new epoch, and has not confirmed that yet."
proves: [I1]
group: {nodes: [n202, n208, n214]}
nodes: {n202: "online, allotted 2"}
shared: {db-0: volume data has the access mode ReadWriteMany}
record:
  epoch: 2
  claim: held n202
  instances: ["db-0 on n202"]
  votes: {pods: [db-0], watchdog: 5, previous: [n202, n208, n220], previousWatchdog: 5, watched: {db-0: boot-1}}
pods: {db-0: "on n202, ready, held, epoch 2"}
agents: [there, awaited, loose db-0, watchdog 5, voters n202 and n208 and n214]
storage: {watchdog: usable}
