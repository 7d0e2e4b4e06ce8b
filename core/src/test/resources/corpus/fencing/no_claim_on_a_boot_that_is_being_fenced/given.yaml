story: "The home node is back in the boot that was to be fenced: it serves after its next boot, so the next owner is taken."
proves: [A1]
group: {nodes: [n202, n208, n214]}
nodes:
  n202: online, fenceable, fenced boot 1, fence running of boot 1 covers other-0
  n208: online, allotted 2
record:
  epoch: 1
  claim: released n202 because NodeSilent
pods:
  db-0: gated, held
