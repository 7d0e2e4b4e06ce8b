story: "The web server needs the database and the cache; the cache is not ready."
group: {nodes: [n202, n208, n214], resources: [db, cache, "web after db and cache"]}
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202, resource db
  - cache-0 on n202, resource cache, unready
pods:
  db-0: on n202, held, epoch 1, ready, resource db
  cache-0: on n202, held, epoch 1, running, resource cache, trouble ImagePullBackOff
  web-0: gated, held, resource web
