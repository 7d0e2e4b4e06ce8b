story: "A pod bears the group's epoch and the record does not know it: it goes into the record, unproven, before anything else."
proves: [A7]
group: {nodes: [n202, n208, n214]}
record:
  epoch: 3
  claim: released n202 because QuorumLost
pods:
  db-0: on n202, held, epoch 3, ready
