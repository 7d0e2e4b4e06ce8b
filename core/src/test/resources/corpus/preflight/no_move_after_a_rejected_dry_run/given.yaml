story: "The API server would reject the next pod, so the Relocation waits."
group: {nodes: [n1, n2, n3]}
relocations: [move to n2 for 30m]
next: {risks: {PodRefused: "The service account does not exist."}}
record:
  epoch: 3
  claim: held n1
  instances: [db-0 on n1]
pods:
  db-0: on n1, held, epoch 3, ready
