story: "One owner is enough, and a witness is declared: the control plane is no owner, and when all owners are silent the group has no quorum."
group: {nodes: [n202, n208], quorum: AtLeastOne, witness: ControlPlane}
nodes:
  n202: silent 40s
  n208: silent 40s
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
