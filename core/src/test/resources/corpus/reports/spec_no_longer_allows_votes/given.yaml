story: "The group may now run without quorum. A new epoch ends its votes."
group: {nodes: [n1, n2, n3], onLoss: Freeze}
nodes: {n1: "online, allotted 3"}
record: {epoch: 2, claim: held n1, instances: [db-0 on n1], votes: [db-0]}
pods: {db-0: "on n1, held, epoch 2, ready"}
reports:
- {ago: 5s, from: n1, lease: true}
- {ago: 4s, from: n2 and n3, vote: n1}
