story: Somebody misspells the quorum expression while the group runs. What runs goes on; nothing is started or stopped until a person has corrected it.
group: {nodes: [n202, n208, n214], quorum: SufficientResources}
wrong: "spec.quorum.expression cannot be evaluated: undeclared reference to 'onlin' (in container '') at character 1; correct it: nothing is started or stopped for quorum until then"
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
