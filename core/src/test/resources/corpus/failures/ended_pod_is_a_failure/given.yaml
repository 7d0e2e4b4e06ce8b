story: "A pod that its kubelet does not restart has failed for the third time: the group leaves the node."
proves: [A3]
group: {nodes: [n202, n208, n214], failures: "3 in 10m, avoid 30m"}
record:
  epoch: 1
  claim: held n202
  instances:
  - db-0/c on n202
  failures:
  - "main on n202: 2 since 4m"
pods:
  db-0/c: on n202, held, epoch 1, failed by kubelet
