story: "A group is deleted before it has found its owners, while a pod may still run. A record needs an owner, so it lists the pod's node."
group: {nodes: [], pool: "3 owners, new", deleting: true}
nodes:
  n1: silent 30s
record: absent
pods:
  db-0: on n1, deleted, running
