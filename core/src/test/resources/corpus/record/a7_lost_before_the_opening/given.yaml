story: "The record was deleted between the claim and the opening: what another operator may be about to open is taken back."
proves: [A7, A4]
group: {nodes: [n202, n208, n214]}
nodes:
  n202: online, allotted 1
record: absent
pods:
  db-0: gated, held
