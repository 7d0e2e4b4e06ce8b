story: "The group has failed on both owners, and was stopped for that: nobody has to be asked once more."
group: {nodes: [n202, n208], witness: ControlPlane, run: Stopped}
record:
  epoch: 3
  claim: released n202 because Stopped
  history:
  - 3 from n208 to n202 because StartTimeout 1m ago
  - 2 from n202 to n208 because StartTimeout 11m ago
pods:
  db-0: gated
