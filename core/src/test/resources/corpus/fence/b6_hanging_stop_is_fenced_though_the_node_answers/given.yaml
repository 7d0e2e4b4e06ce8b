story: "A stop does not come to an end."
proves: [B6]
fence:
  node: heard
  urgent: true
