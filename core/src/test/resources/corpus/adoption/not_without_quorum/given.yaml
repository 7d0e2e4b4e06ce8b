story: "A live database gets the label while its group is not quorate: left alone, reported."
proves: [P8]
group: {nodes: [n202, n208, n214]}
nodes:
  n202: silent 30s
  n214: silent 30s
pods:
  db-0: on n208, ready
