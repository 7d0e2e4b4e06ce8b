story: "The database keeps failing, and no limit is set; but a limit would not move it: nobody could follow."
group: {nodes: [n202, n208, n214]}
nodes:
  n208: cordoned
  n214: cordoned
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, running, restarts 9, trouble CrashLoopBackOff
