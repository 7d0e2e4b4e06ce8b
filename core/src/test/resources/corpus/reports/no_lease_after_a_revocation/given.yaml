story: "The active node gets no lease because the operator has revoked the votes. They are not withdrawn."
group: {nodes: [n1, n2, n3]}
nodes: {n1: "silent 60s"}
record: {epoch: 2, claim: released n1 because NodeSilent, instances: ["db-0 on n1, stopping in boot 1"], votes: [db-0]}
pods: {db-0: "on n1, held, epoch 2, deleted, running"}
reports:
- {ago: 50s, operator: asks to seal}
- {ago: 41s, from: n2 and n3, vote: free}
- {ago: 40s, from: n1, lease: false}
- {ago: 20s, from: n2 and n3, vote: free}
- {ago: 20s, from: n1, lease: false}
- {ago: 1s, from: n2 and n3, vote: free}
- {ago: 0s, from: n1, lease: false}
