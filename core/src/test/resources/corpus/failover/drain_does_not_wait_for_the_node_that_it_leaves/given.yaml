story: The drained node has sent no heartbeat since the operator started. The group would not return there anyway.
group: {nodes: [n202, n208, n214]}
nodes:
  n202: unproven 3s, cordoned
  n208: online, allotted 2
record:
  epoch: 1
  claim: released n202 because Cordoned
pods:
  db-0/2: gated, held
