story: "Another fence of the same node is being carried out."
fence:
  other: n1.1a2b3c4d
