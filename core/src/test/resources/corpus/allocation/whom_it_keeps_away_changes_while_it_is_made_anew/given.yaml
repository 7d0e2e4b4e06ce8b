story: "While its pod is made anew, the group is told to stay away from another one: the room that it had is kept all the same."
group: {nodes: [n202, n208, n214], constraints: [apart from shop/replica]}
nodes:
  n202: online, allotted 1 for cpu 3, apart from nobody
record:
  epoch: 1
  claim: held n202
  workloads: {main: Deployment db}
workload: Deployment db
