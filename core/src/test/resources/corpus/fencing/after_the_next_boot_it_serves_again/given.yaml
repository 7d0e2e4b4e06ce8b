story: "The fenced node has booted anew: its record forgets the fence, and it can be claimed."
proves: [A1]
group: {nodes: [n202, n208, n214]}
nodes:
  n202: online, boot 2, fenced boot 1, fence succeeded of boot 1 covers other-0
pods:
  db-0: gated, held
