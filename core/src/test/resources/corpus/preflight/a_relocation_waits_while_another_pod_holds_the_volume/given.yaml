story: "A pod outside the group holds the volume, so the Relocation waits and says why."
group: {nodes: [n1, n2, n3]}
nodes: {n1: "online, fenceable"}
relocations: [move to n2 for 30m]
next: {risks: {VolumeInUse: "Pod editor holds the volume."}}
record:
  epoch: 3
  claim: held n1
  instances: [db-0 on n1]
pods:
  db-0: on n1, held, epoch 3, ready
