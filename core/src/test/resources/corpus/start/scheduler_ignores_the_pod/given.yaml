story: "The pod has passed the gate, but no scheduler has handled it, as while the schedulers elect a leader."
group: {nodes: [n1, n2, n3]}
record: {epoch: 1, claim: held n1, instances: ["db-0 on n1, unready"]}
pods: {db-0: "unbound, held, epoch 1"}
