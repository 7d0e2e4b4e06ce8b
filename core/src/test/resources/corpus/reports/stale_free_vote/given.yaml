story: "n3 has not synced for 30 s and may have voted since. No seal is requested."
group: {nodes: [n1, n2, n3]}
nodes: {n1: "silent 60s"}
record: {epoch: 2, claim: released n1 because NodeSilent, instances: ["db-0 on n1, stopping in boot 1"], votes: [db-0]}
pods: {db-0: "on n1, held, epoch 2, deleted, running"}
reports:
- {ago: 30s, from: n3, vote: free}
- {ago: 1s, from: n2, vote: free}
