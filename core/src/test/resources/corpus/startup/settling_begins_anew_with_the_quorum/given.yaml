story: A power failure an hour ago suspended the group. The second of three owners has been up for ten seconds and makes the quorum; the third is given the settling time from then on.
group: {nodes: [n202, n208, n214], startup: AllOwners 2m}
nodes:
  n202: silent 1h
  n208: online, up for 30s
  n214: online, up for 10s
record:
  epoch: 4
  claim: released n202 because QuorumLost
  since: 1h
pods:
  db-0: gated, held
