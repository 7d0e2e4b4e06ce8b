story: "The object that the database needs is not ready any more: what runs goes on, and is not called ready."
group: {nodes: [n202, n208, n214], resources: [config object, "db after config"]}
objects:
  config: "no: ConfigMap db-settings does not exist"
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202, resource db
pods:
  db-0: on n202, held, epoch 1, ready, resource db
