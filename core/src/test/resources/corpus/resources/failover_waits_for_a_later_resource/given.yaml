story: "After a failover, the exporter starts when db is ready. The watch that would show this may have died with n1, so the group polls."
group: {nodes: [n1, n2, n3], resources: [db, exporter after db]}
nodes: {n1: "silent 60s"}
record:
  epoch: 3
  claim: held n2
  instances: ["db-0 on n2, resource db, unready"]
  history: [3 from n1 to n2 because NodeSilent 3s ago]
pods: {db-0: "on n2, held, epoch 3, running, resource db"}
