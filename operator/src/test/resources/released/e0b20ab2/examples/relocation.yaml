# worker-1 is to be worked on: the group of smallest.yaml leaves it, and stays away until the time is over or the request is
# deleted. Then the group's own failback policy decides. See how it stands: kubectl get relocations.
apiVersion: quorate.io/v1alpha1
kind: Relocation
metadata:
  name: empty-worker-1
spec:
  group: orders
  awayFrom: worker-1                       # or to: worker-3
  until: "2030-01-01T06:00:00Z"            # CHANGE THIS: the end of your work; the group stays away until then
  ttlSecondsAfterFinished: 3600            # kept for an hour after its end
