story: Two owners and the control plane as witness, one owner is dead and off; the other one takes over.
proves: [P6]
group: {nodes: [n202, n208], witness: ControlPlane}
nodes:
  n202: silent 40s, out-of-service
record:
  epoch: 1
  claim: released n202 because NodeSilent
  instances:
  - db-0 on n202, stopped by OutOfService
pods:
  db-0/2: gated, held
