story: "An upgrade has replaced a node by one of another name: the group runs on, and names what to change."
proves: [B5]
group: {nodes: [n202, n208, n214]}
nodes: {n202: "missing, up for 10m", n208: fenceable}
record: {epoch: 2, claim: held n208, instances: [db-0 on n208]}
pods: {db-0: "on n208, ready, held, epoch 2"}
