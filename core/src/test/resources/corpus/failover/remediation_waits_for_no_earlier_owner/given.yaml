story: The active node is about to be rebooted just after the operator has started. The group leaves at once.
group: {nodes: [n202, n208, n214]}
nodes:
  n202: online, remediated
  n208: unproven 3s
record: {epoch: 1, claim: held n202, instances: [db-0 on n202]}
pods: {db-0: "on n202, ready, held, epoch 1"}
