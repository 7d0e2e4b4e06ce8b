story: A list that would cost the quorum is not taken over. The pod is made anew on the active node meanwhile, and waits at the gate until the list is put right.
proves: [A10]
group: {nodes: [n202, n302, n308]}
nodes:
  n302: missing
  n308: missing
record:
  owners: [n202, n208, n214]
  epoch: 1
  claim: held n202
pods:
  db-0: gated, held
