story: A pod with the label runs on a node that is no owner.
proves: [A6]
group: {nodes: [n202, n208, n214]}
nodes:
  n300: online
pods:
  db-0: gated
  copy: on n300, ready
