story: No pod carries the label.
proves: [P8]
group: {nodes: [n202, n208, n214]}
workload: none
