# Home is worker-1. After a failover the group goes back by itself: once worker-1 has been up for half an hour, and only
# between 2 and 4 o'clock in the night to Sunday.
apiVersion: quorate.io/v1alpha1
kind: ResourceGroup
metadata:
  name: plant-control
spec:
  nodes: [worker-1, worker-2, worker-3]
  startup:
    policy: AllOwners                      # after a power failure: wait for all three,
    settlingTime: 2m                       # but no longer than this
  failover:
    gracePeriod: 30s                       # how long a node is silent before the group believes in its loss
    applicationFailures:                   # three failures in ten minutes: to the next owner,
      limit: 3
      window: 10m
      avoidFor: 1h                         # and not back for an hour
  failback:
    policy: Automatic
    soakTime: 30m
    window:
      schedule: "0 2 * * 0"                # as in a CronJob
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
