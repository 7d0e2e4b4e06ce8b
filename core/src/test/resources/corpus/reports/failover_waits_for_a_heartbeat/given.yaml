story: "The watch that would deliver the heartbeat of n2 may have died with n1, so the group polls."
group: {nodes: [n1, n2, n3]}
nodes: {n1: "silent 12s", n2: "unproven 3s"}
record: {epoch: 2, claim: held n1, instances: [db-0 on n1], votes: [db-0]}
pods: {db-0: "on n1, held, epoch 2, ready"}
reports:
- {ago: 15s, from: n1, lease: true}
- {ago: 1s, from: n2 and n3, vote: free}
