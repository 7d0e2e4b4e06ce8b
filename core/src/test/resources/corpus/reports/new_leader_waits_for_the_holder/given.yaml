story: "The votes are free, but the agent of the active node may still be looking for the new operator."
group: {nodes: [n1, n2, n3]}
nodes: {n1: "unproven 9s"}
record: {epoch: 2, claim: held n1, instances: [db-0 on n1], votes: [db-0]}
pods: {db-0: "on n1, held, epoch 2, ready"}
reports:
- {ago: 9s, operator: starts}
- {ago: 8s, from: n2 and n3, vote: free}
