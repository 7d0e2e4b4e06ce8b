story: "The node no longer lists the mount, but the pod still has it. The status says what would help."
proves: [I1]
group: {nodes: [n202, n208, n214]}
nodes: {n202: "online, allotted 1"}
record:
  epoch: 1
  claim: held n202
  instances: ["db-0 on n202"]
  votes: {pods: [db-0], networkPaths: {db-0: host path /mnt/nas/db reaches the nfs4 mount /mnt/nas}}
pods: {db-0: "on n202, ready, held, epoch 1"}
agents: [there, awaited, lease held, halts db-0]
