story: "The node of a deleted group renewed its Lease under the taint; the taint is off now: the next one may be believed."
proves: [A9]
group: {nodes: [n202, n208, n214], deleting: true}
nodes:
  n202: silent 40s, noted boot 1
record:
  epoch: 1
  claim: released n202 because GroupDeleted
  instances:
  - db-0 on n202, stopping in boot 1
pods:
  db-0: on n202, held, epoch 1, deleted, running
