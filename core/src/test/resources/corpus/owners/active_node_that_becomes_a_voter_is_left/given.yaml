story: "The node has moved from spec.nodes to spec.quorum.voters."
group: {nodes: [n202, n208, n214], voters: [n214]}
record: {epoch: 1, claim: held n214, instances: [db-0 on n214]}
pods: {db-0: "on n214, held, epoch 1, ready"}
