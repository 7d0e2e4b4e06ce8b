story: "The volume lives in another zone, a taint is not tolerated, a label is missing: no owner can run the pod, and each says why."
group: {nodes: [n202, n208, n214]}
nodes:
  n202: online, barrier volume pv-7 is in zone b and the node in zone a
  n208: online, barrier taint dedicated=gpu:NoSchedule is not tolerated
  n214: online, barrier its label disk is hdd and the pod asks for ssd
pods:
  db-0: gated, held
