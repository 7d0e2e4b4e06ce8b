story: "The machine went with its Node. A method for all nodes can ask the provider whether it is off, and is asked."
proves: [B5, A11]
group: {nodes: [n202, n208, n214]}
nodes:
  n202: missing, fenceable, record down, fenced boot 1
record:
  epoch: 1
  claim: released n202 because NodeMissing
  instances:
  - db-0 on n202, stopping in boot 1
pods:
  db-0: on n202, held, epoch 1, deleted, running
