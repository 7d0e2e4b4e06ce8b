story: "The votes have expired, and the active node has not reported that. The group leaves it before its heartbeat is overdue."
group: {nodes: [n1, n2, n3]}
nodes: {n1: "silent 12s"}
record: {epoch: 2, claim: held n1, instances: [db-0 on n1], votes: [db-0]}
pods: {db-0: "on n1, held, epoch 2, ready"}
reports:
- {ago: 15s, from: n1, lease: true}
- {ago: 1s, from: n2 and n3, vote: free}
