story: "The lost node can be fenced, but it is another machine than the one that runs the pod."
group: {nodes: [n202, n208, n214]}
nodes: {n202: "silent 60s, fenceable, another machine"}
record: {epoch: 1, claim: held n202, instances: [db-0 on n202]}
pods: {db-0: "on n202, held, epoch 1, ready"}
