story: Two pods that passed the gate, and no record that says which is right.
proves: [A7]
group: {nodes: [n202, n208, n214]}
record: absent
pods:
  db-a: on n202, held, epoch 3, ready
  db-b: on n208, held, epoch 4, ready
workload: Deployment db
