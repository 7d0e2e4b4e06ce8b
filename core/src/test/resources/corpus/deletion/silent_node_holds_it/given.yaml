story: "The group is deleted while its node is silent. Whether the database goes on there nobody knows: let go, it could run beside that of a group made anew."
proves: [A7, I1]
group: {nodes: [n202, n208, n214], deleting: true}
nodes:
  n202: silent 10m, fenceable
record:
  epoch: 3
  claim: released n202 because GroupDeleted
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 3, ready
