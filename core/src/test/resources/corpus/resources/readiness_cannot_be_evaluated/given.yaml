story: "The readiness expression of the volume claim is misspelt: the database waits at the gate, and a person is told what to correct."
group: {nodes: [n202, n208, n214], resources: [data object, "db after data"]}
nodes:
  n202: online, allotted 1
objects:
  data: "no: spec.resources[data].readiness.expression cannot be evaluated: undeclared reference to 'objekt' (in container '') at character 1; correct it: what comes after data waits"
wrong: "spec.resources[data].readiness.expression cannot be evaluated: undeclared reference to 'objekt' (in container '') at character 1; correct it: what comes after data waits"
pods:
  db-0: gated, held, resource db
