story: "The scheduler finds no room on the last owner that is left: the pod waits there, and starts as soon as there is some."
group: {nodes: [n202, n208, n214]}
nodes:
  n208: cordoned
  n214: cordoned
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202, unready
pods:
  db-0: unbound, held, epoch 1, unschedulable
