story: "One owner is avoided, the others are cordoned: they are not all avoided, and it says what each lacks."
group: {nodes: [n202, n208, n214]}
nodes:
  n208: online, cordoned
  n214: online, cordoned
record:
  epoch: 1
  claim: released n202 because ApplicationFailures
  avoided:
  - n202 for 1m because 3 failures of main
pods:
  db-0: gated
