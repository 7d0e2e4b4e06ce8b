story: "The API server hears nothing of the node, but the other nodes do: what runs there runs on."
group: {nodes: [n202, n208, n214]}
nodes:
  n202: silent 60s
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
  votes: [db-0]
pods:
  db-0: on n202, held, epoch 1, ready
agents: [halts db-0]
