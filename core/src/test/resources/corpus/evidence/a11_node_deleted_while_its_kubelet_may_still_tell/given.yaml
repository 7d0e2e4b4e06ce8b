story: "Somebody deletes the Node of a machine that lives. Its kubelet stops the pod in the time that a stop may take and says so: that is waited for."
proves: [A11]
group: {nodes: [n202, n208, n214], accepts: [NodeDeleted]}
nodes:
  n202: missing
record:
  epoch: 1
  claim: released n202 because NodeMissing
  instances:
  - db-0 on n202, stopping in boot 1
pods:
  db-0: on n202, held, epoch 1, deleted 20s ago, running
