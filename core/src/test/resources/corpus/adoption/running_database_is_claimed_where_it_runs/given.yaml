story: "A live database gets the label: claimed on its node, without a restart."
proves: [A6]
group: {nodes: [n202, n208, n214]}
nodes:
  n208: online, allotted 1
pods:
  db-0: on n208, ready
