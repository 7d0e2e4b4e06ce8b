story: "The stranger was deleted as asked, and its kubelet has stopped it: evidence like any other."
group: {nodes: [n202, n208, n214]}
record:
  epoch: 0
  instances:
  - db-0 on n299, found
pods:
  db-0: on n299, held, deleted, failed by kubelet
