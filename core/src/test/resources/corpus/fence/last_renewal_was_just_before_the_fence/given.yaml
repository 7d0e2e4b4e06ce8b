story: "The node answered when it was switched off: it is heard of a while longer."
fence:
  node: heard
  urgent: true
  attempts: [ipmi 1 Succeeded 39s ago]
