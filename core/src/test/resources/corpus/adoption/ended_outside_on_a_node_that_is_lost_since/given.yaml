story: "A pod that never passed the gate was deleted, its kubelet said that it had stopped, and then the node was lost before it had taken the object away. Nobody else will: its StatefulSet would wait for ever."
group: {nodes: [n202, n208, n214]}
nodes:
  n202: silent 40s
pods:
  db-0: on n202, deleted, failed by kubelet
