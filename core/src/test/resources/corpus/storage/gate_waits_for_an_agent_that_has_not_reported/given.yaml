story: "A new leader does not know yet whether the watchdog is usable, so it keeps the gate closed."
proves: [I1]
group: {nodes: [n202, n208, n214]}
nodes: {n202: "online, allotted 1"}
shared: {db-0: volume data has the access mode ReadWriteMany}
record:
  epoch: 1
  claim: held n202
  instances: ["db-0 on n202, unready, for 1s"]
  votes: {pods: [db-0], watchdog: 5}
pods: {db-0: "gated, held"}
agents: [absent n202, awaited, watchdog 5, voters n202 and n208 and n214]
storage: unreported
