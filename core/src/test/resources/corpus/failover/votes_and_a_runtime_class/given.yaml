story: "The group has votes, but its pod has a RuntimeClass. The status says beforehand that it needs a fence."
group: {nodes: [n202, n208, n214]}
runtimeClasses: {db-0: kata}
record: {epoch: 1, claim: held n202, instances: [db-0 on n202], votes: [db-0]}
pods: {db-0: "on n202, ready, held, epoch 1"}
