story: "The record is lost while the group is paused: it is put together again, what runs is left alone."
proves: [A7]
group: {nodes: [n202, n208, n214], run: Paused}
nodes:
  n202: online, allotted 3
record: absent
pods:
  db-0: on n202, held, epoch 3, ready
