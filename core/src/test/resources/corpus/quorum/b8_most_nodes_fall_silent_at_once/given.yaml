story: "Most nodes of the cluster fell silent at once: more often that is the network than their end. Nothing is stopped for it yet."
proves: [B8, I4]
group: {nodes: [n202, n208, n214]}
nodes:
  n202: online, allotted 1
  n208: together 40s
  n214: together 40s
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
