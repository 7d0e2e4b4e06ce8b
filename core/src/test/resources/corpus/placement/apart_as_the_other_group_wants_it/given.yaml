story: Only the replica declares that it must be apart; its room on n202 says so, and that binds this group too.
proves: [P9]
group: {nodes: [n202, n208, n214]}
nodes:
  n202: online, room of shop/replica apart from this
pods:
  db-0: gated, held
groups:
  shop/replica: ready on n202
