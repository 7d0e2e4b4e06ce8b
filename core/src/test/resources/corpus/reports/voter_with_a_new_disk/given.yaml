story: "n3 has lost its state. A new epoch makes it a voter again."
group: {nodes: [n1, n2, n3]}
nodes: {n1: "online, allotted 3"}
record: {epoch: 2, claim: held n1, instances: [db-0 on n1], votes: [db-0]}
pods: {db-0: "on n1, held, epoch 2, ready"}
reports:
- {ago: 3s, from: n1, lease: true}
- {ago: 2s, from: n2, vote: n1}
- {ago: 1s, from: n3, vote: free, newDisk: true}
