story: "The pod is deleted at the gate, before anything is claimed for it. Its end is written down before its finalizer goes, so that a claim that a slower operator makes for it fails."
proves: [B2, A4]
group: {nodes: [n202, n208, n214]}
record:
  epoch: 1
  claim: released n202 because Stopped
pods:
  db-0: gated, held, deleted
