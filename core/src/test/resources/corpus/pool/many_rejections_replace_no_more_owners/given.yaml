story: "Seven nodes have rejected the pod, so the group stops trying the rest of the pool."
group: {nodes: [n1, n2, n3], pool: "3 owners"}
nodes: {n4: "online, record up"}
record:
  epoch: 3
  claim: held n1
  instances: [db-0 on n1]
  avoided:
    - "n2 for 4m because Unschedulable: no match"
    - "n5 for 4m because Unschedulable: no match"
    - "n6 for 4m because Unschedulable: no match"
    - "n7 for 4m because Unschedulable: no match"
    - "n8 for 4m because Unschedulable: no match"
    - "n9 for 4m because Unschedulable: no match"
    - "n10 for 4m because Unschedulable: no match"
pods:
  db-0: on n1, held, epoch 3, ready
