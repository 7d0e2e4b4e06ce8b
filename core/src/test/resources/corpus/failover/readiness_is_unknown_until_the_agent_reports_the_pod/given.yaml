story: "The pod has just been released, and its agent has not reported it yet. The group does not ask for a fencing method."
group: {nodes: [n202, n208, n214]}
record: {epoch: 1, claim: held n202, instances: [db-0 on n202]}
pods: {db-0: "on n202, held, epoch 1"}
agents: [there, awaited]
