story: "Room was allotted on n214 for a start that did not come about, and n214 is taken off the list. Nobody would ever take the room back, and it would keep others away."
proves: [A10, I6]
group: {nodes: [n202, n208]}
nodes:
  n214: online, allotted 1
record: {owners: [n202, n208, n214]}
pods: {db-0: "gated, held"}
