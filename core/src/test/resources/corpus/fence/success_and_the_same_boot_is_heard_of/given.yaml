story: "The method said a minute ago that the node is off, and its kubelet renews its Lease."
fence:
  node: heard
  attempts: [ipmi 1 Succeeded 60s ago]
