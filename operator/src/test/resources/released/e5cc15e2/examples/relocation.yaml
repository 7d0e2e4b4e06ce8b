# Moves the group from smallest.yaml off worker-1 for maintenance. The group stays away until the time in spec.until, or until
# you delete the Relocation. After that, the group's failback policy applies. To see the progress: kubectl get relocations
apiVersion: quorate.io/v1alpha1
kind: Relocation
metadata:
  name: empty-worker-1
spec:
  group: orders
  awayFrom: worker-1                       # or to: worker-3
  until: "2030-01-01T06:00:00Z"            # CHANGE THIS: the end of the maintenance
  ttlSecondsAfterFinished: 3600            # delete the Relocation one hour after it ends
