story: "The running pod was resized in place, but the next one comes from the template."
group: {nodes: [n202, n208, n214]}
nodes:
  n202: online, fenceable
  n208: online, free memory 6442450944
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready, asks memory 8589934592
next: {asks: {main: memory 1073741824}}
