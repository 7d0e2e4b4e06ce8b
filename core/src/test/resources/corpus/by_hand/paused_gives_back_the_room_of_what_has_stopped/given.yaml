story: "Paused after it had left its node: nothing is started, and the room that nobody uses there is free for others."
group: {nodes: [n202, n208, n214], run: Paused}
nodes:
  n202: online, allotted 1
record:
  epoch: 1
  claim: released n202 because Unschedulable
pods:
  db-0: gated
