story: "No owner has the label that the pod template asks for: nobody but a person can change that."
proves: [I6]
group: {nodes: [n202, n208, n214]}
nodes:
  n202: "barrier lacks the label disk=ssd"
  n208: "barrier lacks the label disk=ssd"
  n214: silent 60s
pods: {db-0: gated}
