story: "A Relocation names the node that only votes."
group: {nodes: [n202, n208, n214], voters: [n214]}
record: {epoch: 1, claim: held n202, instances: [db-0 on n202]}
pods: {db-0: "on n202, held, epoch 1, ready"}
relocations: [maintenance to n214 for 5m]
