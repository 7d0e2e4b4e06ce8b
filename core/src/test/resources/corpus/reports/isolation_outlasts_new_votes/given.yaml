story: "The votes are renewed, but the agent of the isolated node has still not synced. The node still counts as lost."
group: {nodes: [n1, n2, n3]}
nodes: {n1: "silent 12s"}
record: {epoch: 2, claim: released n1 because NodeSilent, instances: ["db-0 on n1, stopping in boot 1"], votes: [db-0]}
pods: {db-0: "on n1, held, epoch 2, deleted, running"}
reports:
- {ago: 15s, from: n1, lease: true}
- {ago: 3s, from: n2 and n3, vote: free}
- {ago: 1s, from: n2 and n3, vote: n1}
