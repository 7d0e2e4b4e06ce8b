story: "It carries the finalizer, and no record knows it any more: it goes in with the machine that it runs on."
proves: [A6]
group: {nodes: [n202, n208, n214]}
pods:
  db-0: on n208, held, ready
