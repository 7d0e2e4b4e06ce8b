story: "The claimed node boots while the next pod is not made yet: the claim is of its new boot."
proves: [A1]
group: {nodes: [n202, n208, n214]}
nodes:
  n202: online, boot 2
record:
  epoch: 1
  claim: held n202
