story: A pod waits at the gate of a paused group.
group: {nodes: [n202, n208, n214], run: Paused}
pods:
  db-0: gated, held
