story: "A StatefulSet was scaled to two and back: it removes the second pod only once the first one is ready."
proves: [A2, I6]
group: {nodes: [n202, n208, n214]}
record: {epoch: 1, claim: held n202}
pods:
  db-0: gated, held
  db-1: "gated, aside: StatefulSet db removes it once db-0 is ready"
