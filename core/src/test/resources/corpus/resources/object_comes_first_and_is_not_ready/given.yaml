story: "The volume claim is not bound: the database waits for it at the gate."
group: {nodes: [n202, n208, n214], resources: [data object, "db after data"]}
nodes:
  n202: online, allotted 1
objects:
  data: "no: PersistentVolumeClaim data is Pending"
pods:
  db-0: gated, held, resource db
