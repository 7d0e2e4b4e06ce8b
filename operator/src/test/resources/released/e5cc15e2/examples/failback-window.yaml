# The home node is worker-1. After a failover, the group fails back automatically when worker-1 has been up for 30
# minutes, but only on Sundays between 02:00 and 04:00.
apiVersion: quorate.io/v1alpha1
kind: ResourceGroup
metadata:
  name: plant-control
spec:
  nodes: [worker-1, worker-2, worker-3]
  startup:
    policy: AllOwners                      # after a power failure, wait for all three nodes,
    settlingTime: 2m                       # but at most this long
  failover:
    gracePeriod: 30s                       # how long a node may miss heartbeats before it counts as lost
    applicationFailures:                   # after three failures in ten minutes, move to the next owner
      limit: 3
      window: 10m
      avoidFor: 1h                         # and avoid the node for an hour
  failback:
    policy: Automatic
    soakTime: 30m
    window:
      schedule: "0 2 * * 0"                # CronJob syntax
      timeZone: Europe/Berlin
      duration: 2h
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: plant-control
spec:
  serviceName: plant-control
  selector: {matchLabels: {app: plant-control}}
  template:
    metadata:
      labels:
        app: plant-control
        quorate.io/group: plant-control
    spec:
      containers:
      - name: control
        image: registry.example.com/plant-control:1
