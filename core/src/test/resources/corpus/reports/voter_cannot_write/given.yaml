story: "The seal would need both standbys, and one cannot write. The status names it before any failure."
group: {nodes: [n1, n2, n3]}
record: {epoch: 2, claim: held n1, instances: [db-0 on n1], votes: [db-0]}
pods: {db-0: "on n1, held, epoch 2, ready"}
reports:
- {ago: 5s, from: n1, lease: true}
- {ago: 4s, from: n2, vote: n1}
- {ago: 4s, from: n3, vote: n1, error: /var/lib/quorate is not writable}
