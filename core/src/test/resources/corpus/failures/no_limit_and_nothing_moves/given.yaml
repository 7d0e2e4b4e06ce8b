story: "The database has been restarted nine times, and the group sets no limit: nothing is moved for it."
group: {nodes: [n202, n208, n214]}
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, running, restarts 9, trouble CrashLoopBackOff
