story: "A new group: its record is written before anything else, so that later its absence means a loss."
proves: [A7]
group: {nodes: [n202, n208, n214]}
record: absent
pods:
  db-0: gated
