story: "n202 is up again and the group may go back at once, but n202 was lost three times within the hour: the group stays on n208 for now."
group: {nodes: [n202, n208, n214], failback: Automatic}
nodes:
  n202: online, boot 4, up for 2m, lost 40m and 20m and 2m ago
record:
  epoch: 6
  claim: held n208
  instances:
  - db-0 on n208
pods:
  db-0: on n208, held, epoch 6, ready
