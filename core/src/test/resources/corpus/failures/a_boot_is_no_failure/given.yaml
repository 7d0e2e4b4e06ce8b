story: "n202 has booted by itself, and its kubelet has started the database again: that is no failure, and one would be too many."
group: {nodes: [n202, n208, n214], failures: "1 in 10m, avoid 30m"}
nodes:
  n202: online, boot 2
record:
  epoch: 1
  claim: held n202 in boot 1
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready, restarts 1
