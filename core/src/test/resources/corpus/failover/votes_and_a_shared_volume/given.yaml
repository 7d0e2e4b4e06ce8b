story: "The group has votes, and a volume that other nodes can write: it says what would let it leave a lost node."
proves: [I1]
group: {nodes: [n202, n208, n214]}
shared: {db-0: volume data has the access mode ReadWriteMany}
record: {epoch: 1, claim: held n202, instances: [db-0 on n202], votes: [db-0]}
pods: {db-0: "on n202, ready, held, epoch 1"}
