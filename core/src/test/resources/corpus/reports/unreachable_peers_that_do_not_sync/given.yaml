story: "The voters last synced before the partition and may be down. The votes stay."
group: {nodes: [n1, n2, n3]}
record: {epoch: 2, claim: held n1, instances: [db-0 on n1], votes: [db-0]}
pods: {db-0: "on n1, held, epoch 2, ready"}
reports:
- {ago: 4s, from: n2 and n3, vote: n1}
- {ago: 3s, from: n1, lease: true, reaches: false}
- {ago: 1s, from: n1, lease: true, reaches: false}
- {ago: 0s, from: n1, lease: true, reaches: false}
