story: "The lost node has votes that never expire. Only a person can prove the stop."
group: {nodes: [n1, n2, n3]}
nodes: {n1: "silent 60s"}
record: {epoch: 2, claim: held n1, instances: [db-0 on n1], votes: [db-0]}
pods: {db-0: "on n1, held, epoch 2, ready"}
reports:
- {ago: 4s, from: n2 and n3, vote: n1, permanent: true}
