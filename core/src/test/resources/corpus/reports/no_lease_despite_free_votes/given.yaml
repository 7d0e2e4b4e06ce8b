story: "The active node has had no lease for 40 s although the votes are free. They are withdrawn."
group: {nodes: [n1, n2, n3]}
record: {epoch: 2, claim: held n1, instances: [db-0 on n1], votes: [db-0]}
pods: {db-0: "on n1, held, epoch 2, ready"}
reports:
- {ago: 41s, from: n2 and n3, vote: free}
- {ago: 40s, from: n1, lease: false}
- {ago: 20s, from: n2 and n3, vote: free}
- {ago: 20s, from: n1, lease: false}
- {ago: 1s, from: n2 and n3, vote: free}
- {ago: 0s, from: n1, lease: false}
