story: A Relocation names its target, so an earlier owner that has sent no heartbeat yet does not delay the move.
group: {nodes: [n202, n208, n214]}
nodes:
  n208: unproven 3s
relocations: [maintenance to n214 for 30m]
record: {epoch: 1, claim: held n202, instances: [db-0 on n202]}
pods: {db-0: "on n202, ready, held, epoch 1"}
