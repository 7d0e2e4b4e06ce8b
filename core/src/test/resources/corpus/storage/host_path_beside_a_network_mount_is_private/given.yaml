story: "Only the names of the two directories begin alike."
proves: [I6]
group: {nodes: [n202, n208, n214]}
nodes: {n202: "online, allotted 1"}
hostPaths: {db-0: [/mnt/nas-cache]}
record:
  epoch: 1
  claim: held n202
  instances: ["db-0 on n202"]
  votes: [db-0]
pods: {db-0: "on n202, ready, held, epoch 1"}
agents: [there, awaited, lease held, halts db-0]
storage: {networkMounts: {/mnt/nas: nfs4}}
