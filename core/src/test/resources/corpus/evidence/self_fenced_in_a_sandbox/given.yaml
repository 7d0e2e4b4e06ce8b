story: "A webhook gave the pod a RuntimeClass. Its sandbox may not be frozen, so the seal is no proof, whatever the group accepts."
group: {nodes: [n202, n208, n214], accepts: [SelfFenced]}
nodes:
  n202: silent 60s
record:
  epoch: 1
  claim: released n202 because NodeSilent
  instances:
  - db-0 on n202, stopping in boot 1
  votes: [db-0]
pods:
  db-0: on n202, held, epoch 1, deleted, running
agents: [sealed]
runtimeClasses: {db-0: kata}
