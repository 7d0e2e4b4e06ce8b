story: "Home is back, and the address that the database waits for at its start is not there: the database would not come up again."
group: {nodes: [n202, n208, n214], failback: Automatic, resources: [address object, "db after address"]}
nodes:
  n202: online, up for 5h
objects:
  address: "no: no endpoints"
record:
  epoch: 2
  claim: held n208 because NodeSilent
  instances:
  - db-0 on n208, resource db
pods:
  db-0: on n208, held, epoch 2, ready, resource db
