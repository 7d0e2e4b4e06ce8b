story: "The machine that has the name now was cloned from the same disk image: its machine id is the same, its system uuid is not."
proves: [A8]
group: {nodes: [n202, n208, n214]}
nodes:
  n202: online, clone, boot 2
record:
  epoch: 1
  claim: released n202 because QuorumLost
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, deleted, failed by kubelet
