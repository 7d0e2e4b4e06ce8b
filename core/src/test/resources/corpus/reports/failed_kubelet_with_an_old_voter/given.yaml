story: "The kubelet has failed, but the agent of 0.1.0 on n3 would keep voting. The group stays."
group: {nodes: [n1, n2, n3]}
nodes: {n1: "silent 60s"}
record: {epoch: 2, claim: held n1, instances: [db-0 on n1], votes: [db-0]}
pods: {db-0: "on n1, held, epoch 2, ready"}
reports:
- {ago: 5s, from: n1, lease: true}
- {ago: 4s, from: n2, vote: n1}
- {ago: 4s, from: n3, vote: n1, oldAgent: true}
