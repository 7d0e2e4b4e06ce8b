story: "The finalizer comes before the claim: the object of an admitted pod never just vanishes."
proves: [A5]
group: {nodes: [n202, n208, n214]}
pods:
  db-0: gated
