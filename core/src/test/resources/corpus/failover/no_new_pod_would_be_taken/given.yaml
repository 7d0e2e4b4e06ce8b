story: "A webhook fails on every new pod: what runs goes on, and is not called ready to fail over."
proves: [I6]
group: {nodes: [n202, n208, n214]}
nodes: {n202: fenceable}
record: {epoch: 1, claim: held n202, instances: [db-0 on n202]}
pods: {db-0: "on n202, ready, held, epoch 1"}
refusing: "failed calling webhook t08.example.com"
