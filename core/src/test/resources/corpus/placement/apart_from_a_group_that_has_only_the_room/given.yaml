story: "The replica has allotted n202 and not claimed it yet: whoever wrote to the node record first has the node."
proves: [P9]
group: {nodes: [n202, n208, n214], constraints: [apart from shop/replica]}
nodes:
  n202: online, room of shop/replica
pods:
  db-0: gated, held
groups:
  shop/replica: idle
