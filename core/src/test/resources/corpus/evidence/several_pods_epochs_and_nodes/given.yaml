story: "Three instances of three epochs on two silent nodes: each waits for its own proof, and what is proven is recorded for itself."
group: {nodes: [n202, n208, n214, n220, n226]}
nodes:
  n202: silent 2m, fenceable, fenced boot 1, fence succeeded of boot 1 covers db-a
  n208: silent 60s
record:
  epoch: 3
  claim: released n208 because NodeSilent
  instances:
  - db-a on n202, epoch 1, stopping in boot 1
  - db-b on n202, epoch 2, stopping in boot 1
  - db-c on n208, epoch 3, stopping in boot 1
pods:
  db-a: on n202, held, epoch 1, deleted, running
  db-b: on n202, held, epoch 2, deleted, running
  db-c: on n208, held, epoch 3, deleted, running
workload: Deployment db
