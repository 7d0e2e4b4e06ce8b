story: "The epoch was sealed for a deleted pod, whose kubelet then returned and proved the stop. The other pod stays frozen until the group has a new epoch."
group: {nodes: [n1, n2, n3], resources: [db, web]}
record:
  epoch: 2
  claim: held n1
  instances: ["db-0 on n1, resource db", "web-0 on n1, resource web, stopped by StopProof"]
  votes: [db-0, web-0]
pods: {db-0: "on n1, held, epoch 2, running, resource db"}
reports:
- {ago: 4s, from: n2 and n3, vote: free}
- {ago: 3s, operator: asks to seal}
- {ago: 2s, from: n2 and n3, vote: free, sealed: 2}
- {ago: 1s, from: n1, vote: free, sealed: 2}
