story: "The voters have sealed and then stopped syncing. A seal is final, so it still proves the stop."
group: {nodes: [n1, n2, n3]}
nodes: {n1: "silent 60s"}
record: {epoch: 2, claim: released n1 because NodeSilent, instances: ["db-0 on n1, stopping in boot 1"], votes: [db-0]}
pods: {db-0: "on n1, held, epoch 2, deleted, running"}
reports:
- {ago: 42s, from: n2 and n3, vote: free}
- {ago: 41s, operator: asks to seal}
- {ago: 40s, from: n2 and n3, vote: free, sealed: 2}
