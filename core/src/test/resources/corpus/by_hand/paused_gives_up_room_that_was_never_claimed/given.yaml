story: "Paused between the allotment of room and the claim: the epoch is given up, so that the room can go to others."
group: {nodes: [n202, n208, n214], run: Paused}
nodes:
  n202: online, allotted 2
record:
  epoch: 1
  claim: released n202 because Unschedulable
pods:
  db-0: gated
