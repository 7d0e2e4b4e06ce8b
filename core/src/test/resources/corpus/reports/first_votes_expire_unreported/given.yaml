story: "The active node was lost after its first votes, and before it could report a lease. The group leaves it."
group: {nodes: [n1, n2, n3]}
nodes: {n1: "silent 12s"}
record: {epoch: 2, claim: held n1, instances: [db-0 on n1], votes: [db-0]}
pods: {db-0: "on n1, held, epoch 2, ready"}
reports:
- {ago: 13s, from: n1, lease: false}
- {ago: 13s, from: n2 and n3, vote: free}
- {ago: 12s, from: n2 and n3, vote: n1}
- {ago: 1s, from: n2 and n3, vote: free}
