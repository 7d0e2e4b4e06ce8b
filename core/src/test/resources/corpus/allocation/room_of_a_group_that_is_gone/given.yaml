story: "The replica was removed by force and left its room on n202: it bars nobody."
proves: [P9]
group: {nodes: [n202, n208, n214], constraints: [apart from shop/replica]}
nodes:
  n202: online, room of shop/replica apart from this
pods:
  db-0: gated, held
groups:
  shop/replica: gone
