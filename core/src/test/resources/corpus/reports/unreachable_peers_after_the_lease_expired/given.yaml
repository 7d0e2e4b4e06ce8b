story: "A short lease expires before its holder notices the partition. The votes are withdrawn all the same."
group: {nodes: [n1, n2, n3]}
record: {epoch: 2, claim: held n1, instances: [db-0 on n1], votes: [db-0]}
pods: {db-0: "on n1, held, epoch 2, ready"}
reports:
- {ago: 9s, from: n1, lease: true}
- {ago: 3s, from: n1, lease: false}
- {ago: 2s, from: n2 and n3, vote: n1}
- {ago: 1s, from: n1, lease: false, reaches: false}
- {ago: 0s, from: n1, lease: false, reaches: false}
