story: "The template was changed under OnDelete, and the next pod fits nowhere."
group: {nodes: [n202, n208, n214]}
nodes:
  n202: online, fenceable
  n208: online, free memory 6442450944
  n214: online, free memory 1000000000
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready, asks memory 1073741824
next: {asks: {main: memory 8589934592}}
