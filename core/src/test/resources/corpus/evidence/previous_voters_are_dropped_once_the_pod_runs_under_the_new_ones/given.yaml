story: "The agent reports the pod as guarded under the new epoch."
group: {nodes: [n202, n208, n214]}
nodes: {n202: "online, allotted 2"}
record: {epoch: 2, claim: held n202, instances: [db-0 on n202], votes: {pods: [db-0], previous: [n202, n204, n206]}}
pods: {db-0: "on n202, held, epoch 2, ready"}
agents: [halts db-0]
