story: "A rule that only the scheduler evaluates does not hold up a Relocation."
group: {nodes: [n1, n2, n3]}
relocations: [move to n2 for 30m]
next: {unverified: [The pod has a host port.]}
record:
  epoch: 3
  claim: held n1
  instances: [db-0 on n1]
pods:
  db-0: on n1, held, epoch 3, ready
