story: "The active node is lost, and n3 has not found the new operator yet. No person is needed so far."
group: {nodes: [n1, n2, n3]}
nodes: {n1: "silent 25s"}
record: {epoch: 2, claim: held n1, instances: [db-0 on n1], votes: [db-0]}
pods: {db-0: "on n1, held, epoch 2, ready"}
reports:
- {ago: 25s, operator: starts}
- {ago: 8s, from: n2, vote: free}
