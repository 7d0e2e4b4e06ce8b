story: "n3 has lost its state, but most voters of a new epoch do not sync."
group: {nodes: [n1, n2, n3]}
record: {epoch: 2, claim: held n1, instances: [db-0 on n1], votes: [db-0]}
pods: {db-0: "on n1, held, epoch 2, ready"}
reports:
- {ago: 30s, from: n2, vote: n1}
- {ago: 30s, from: n3, vote: free, newDisk: true}
- {ago: 1s, from: n1, lease: true}
