story: "An object that the group waits for has not been looked at yet: unseen is not ready."
group: {nodes: [n202, n208, n214], resources: [data object, "db after data"]}
pods:
  db-0: gated, held, resource db
