story: "The pod that found no room is gone: the next owner is claimed."
proves: [P6]
group: {nodes: [n202, n208, n214]}
nodes:
  n208: online, allotted 2
record:
  epoch: 1
  claim: released n202 because Unschedulable
  avoided:
  - n202 for 4m because Unschedulable
  instances:
  - db-0 on n202, stopped by NeverBound
pods:
  db-0/b: gated, held
