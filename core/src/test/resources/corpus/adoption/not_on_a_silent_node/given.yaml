story: "The database runs on a silent owner: nobody can tell."
proves: [A6]
group: {nodes: [n202, n208, n214]}
nodes:
  n208: silent 30s
pods:
  db-0: on n208, ready
