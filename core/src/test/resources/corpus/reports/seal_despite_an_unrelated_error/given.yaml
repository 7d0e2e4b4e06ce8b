story: "The error of n3 concerns only its own pods. The seal needs no person."
group: {nodes: [n1, n2, n3]}
nodes: {n1: "silent 60s"}
record: {epoch: 2, claim: released n1 because NodeSilent, instances: ["db-0 on n1, stopping in boot 1"], votes: [db-0]}
pods: {db-0: "on n1, held, epoch 2, deleted, running"}
reports:
- {ago: 2s, operator: asks to seal}
- {ago: 1s, from: n2, vote: free, sealed: 2}
- {ago: 1s, from: n3, vote: free, error: /run/quorate is full, seals: true}
