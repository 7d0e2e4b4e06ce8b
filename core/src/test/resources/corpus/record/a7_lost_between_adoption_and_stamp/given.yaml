story: >-
  Another operator adopted the instance and lost the record; this one wrote it down as found before the epoch was on the pod.
proves: [A7, I4]
group: {nodes: [n202, n208, n214]}
record:
  epoch: 0
  instances:
  - db-0 on n202, found
nodes:
  n202: online, allotted 1
pods:
  db-0: on n202, held, epoch 1, ready
