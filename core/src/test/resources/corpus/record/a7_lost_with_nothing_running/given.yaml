story: "The record was deleted while nothing ran: the epoch goes on from what the status shows."
proves: [A7, I3]
group: {nodes: [n202, n208, n214], shownEpoch: 4}
record: absent
pods:
  db-0: gated
