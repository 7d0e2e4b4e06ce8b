story: "What never passed the gate ran on a node that was no owner, and whose Node object is gone. There is a power switch for all nodes, but nobody knows any more which machine that was: a person is asked."
proves: [B5]
group: {nodes: [n202, n208, n214]}
nodes:
  n300: missing, no record, fenceable
record:
  epoch: 1
  instances:
  - db-0 on n300, found, stopping in boot 1
pods:
  db-1: gated
