story: "The list was chosen before the pod existed, and is corrected before anything starts."
group: {nodes: [n1, n2, n3], pool: "3 owners"}
nodes: {n1: unpreferred 100, n2: unpreferred 100, n3: unpreferred 100, n4: "online, record up"}
pods:
  db-0: gated, held
