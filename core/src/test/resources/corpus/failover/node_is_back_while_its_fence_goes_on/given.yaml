story: "n202 has booted by itself, and what was asked to switch it off is not done yet: the group starts where nothing strikes it."
group: {nodes: [n202, n208, n214]}
nodes:
  n202: online, boot 2, fence running of boot 1 covers db-0
record:
  epoch: 1
  claim: released n202 because NodeSilent
pods:
  db-1: gated, held
