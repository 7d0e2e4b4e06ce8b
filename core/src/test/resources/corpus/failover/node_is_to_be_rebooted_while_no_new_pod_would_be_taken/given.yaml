story: "A webhook fails on every new pod, and somebody else is about to reboot the node: the group stops in good order all the same."
proves: [I6]
group: {nodes: [n202, n208, n214]}
nodes: {n202: "online, remediated"}
record: {epoch: 1, claim: held n202, instances: [db-0 on n202]}
pods: {db-0: "on n202, ready, held, epoch 1"}
refusing: "failed calling webhook t08.example.com"
