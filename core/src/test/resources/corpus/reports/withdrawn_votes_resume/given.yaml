story: "The active node reaches its peers again. Votes resume in a new epoch."
group: {nodes: [n1, n2, n3]}
nodes: {n1: "online, allotted 3"}
record: {epoch: 2, claim: held n1, instances: [db-0 on n1], votes: withdrawn}
pods: {db-0: "on n1, held, epoch 2, ready"}
reports:
- {ago: 2s, from: n2 and n3, vote: free}
- {ago: 1s, from: n1, lease: false}
