story: The list was cut down to two owners, one of which is silent, and not taken over for that. Now the record is lost. The group runs on under the owners that its status still names.
proves: [A7, A10]
group: {nodes: [n202, n214], shownEpoch: 4}
nodes:
  n202: online, allotted 4
  n214: silent 40s
record: absent, owners were n202 and n208 and n214
pods:
  db-0: on n202, held, epoch 4, ready
