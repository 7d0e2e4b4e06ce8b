story: "A vote that never expires can never be sealed, so the group does not promise a failover."
group: {nodes: [n1, n2, n3]}
record: {epoch: 2, claim: held n1, instances: [db-0 on n1], votes: [db-0]}
pods: {db-0: "on n1, held, epoch 2, ready"}
reports:
- {ago: 5s, from: n1, lease: true}
- {ago: 4s, from: n2, vote: n1}
- {ago: 4s, from: n3, vote: n1, permanent: true}
