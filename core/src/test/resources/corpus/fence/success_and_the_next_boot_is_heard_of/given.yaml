story: "The node was fenced, and is back."
fence:
  node: anew
  attempts: [ipmi 1 Succeeded 60s ago]
