story: "The votes were free before the active node got its lease. The group stays."
group: {nodes: [n1, n2, n3]}
record: {epoch: 2, claim: held n1, instances: [db-0 on n1], votes: [db-0]}
pods: {db-0: "on n1, held, epoch 2, ready"}
reports:
- {ago: 2s, from: n2 and n3, vote: free}
- {ago: 1s, from: n1, lease: true}
