story: "A stop did not come to an end, and the node has booted."
proves: [B6]
fence:
  node: anew
  urgent: true
