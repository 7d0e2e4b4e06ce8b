story: "The application was uninstalled, and its group was left behind: others may have the room."
group: {nodes: [n202, n208, n214]}
nodes:
  n202: online, allotted 1 for cpu 3
record:
  epoch: 1
  claim: held n202
  workloads: {main: Deployment db}
workload: none
