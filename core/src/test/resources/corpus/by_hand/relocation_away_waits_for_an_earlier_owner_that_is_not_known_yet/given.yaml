story: A Relocation asks the group to leave just after the operator has started. The instance keeps running until the next owner is known.
group: {nodes: [n202, n208, n214]}
nodes:
  n208: unproven 3s
relocations: [maintenance away from n202 for 30m]
record: {epoch: 1, claim: held n202, instances: [db-0 on n202]}
pods: {db-0: "on n202, ready, held, epoch 1"}
