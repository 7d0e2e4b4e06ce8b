story: "The schedule of the calendar window is none: the group runs on, and a person is told what to mend."
group: {nodes: [n202, n208, n214], failback: "Automatic, window"}
nodes:
  n202: online, up for 1h
record:
  epoch: 2
  claim: held n208
  instances:
  - db-0 on n208
pods:
  db-0: on n208, held, epoch 2, ready
window: "wrong spec.failback.window.schedule \"at night\" is no cron schedule: write five fields like 0 2 * * 6"
