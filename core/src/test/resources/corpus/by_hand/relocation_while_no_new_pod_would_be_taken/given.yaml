story: "A move is asked for while a webhook fails on every new pod: what runs is not stopped for it."
proves: [I6]
group: {nodes: [n202, n208, n214]}
relocations: [maintenance to n208 for 30m]
refusing: "failed calling webhook t08.example.com"
record: {epoch: 1, claim: held n202, instances: [db-0 on n202]}
pods: {db-0: "on n202, ready, held, epoch 1"}
