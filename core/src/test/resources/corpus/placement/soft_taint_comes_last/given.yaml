story: "n208 is about to be rebooted and has a PreferNoSchedule taint, so the drained group goes to n214."
group: {nodes: [n202, n208, n214]}
nodes:
  n202: online, cordoned
  n208: online, soft-taint reboot:PreferNoSchedule
record:
  epoch: 1
  claim: released n202 because Cordoned
pods:
  db-0: gated, held
