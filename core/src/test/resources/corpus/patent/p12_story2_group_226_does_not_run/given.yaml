story: "Only 202 and 208 came up: 226 has one of its three owners. The kubelet of 208 has started again what ran there, and it is to stop."
proves: [P12, P6]
group: {name: "g226", nodes: [n208, n210, n212]}
nodes:
  n208: online, boot 2
  n210: silent 5m
  n212: silent 5m
record:
  epoch: 1
  claim: held n208
  instances:
  - db-0 on n208
pods:
  db-0: on n208, held, epoch 1, ready
