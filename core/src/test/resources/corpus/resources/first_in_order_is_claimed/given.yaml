story: "All three wait at the gate: the claim admits the database, and nothing else yet."
proves: [P8]
group: {nodes: [n202, n208, n214], resources: [db, "cache after db", "web after db and cache"]}
nodes:
  n202: online, allotted 1
pods:
  web-0: gated, held, resource web
  cache-0: gated, held, resource cache
  db-0: gated, held, resource db
