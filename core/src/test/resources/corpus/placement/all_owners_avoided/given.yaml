story: No owner has room.
proves: [I6]
group: {nodes: [n202, n208, n214]}
record:
  epoch: 1
  claim: released n214 because Unschedulable
  avoided:
  - n202 for 1m because Unschedulable
  - n208 for 2m because Unschedulable
  - n214 for 4m because Unschedulable
pods:
  db-0: gated
