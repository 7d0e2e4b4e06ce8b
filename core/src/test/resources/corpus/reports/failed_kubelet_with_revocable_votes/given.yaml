story: "The kubelet has failed while its agent keeps the lease. The other voters can end that lease, so the group leaves."
group: {nodes: [n1, n2, n3]}
nodes: {n1: "silent 60s"}
record: {epoch: 2, claim: held n1, instances: [db-0 on n1], votes: [db-0]}
pods: {db-0: "on n1, held, epoch 2, ready"}
reports:
- {ago: 5s, from: n1, lease: true}
- {ago: 4s, from: n2 and n3, vote: n1}
