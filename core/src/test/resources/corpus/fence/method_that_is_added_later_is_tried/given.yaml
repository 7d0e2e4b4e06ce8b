story: "All had failed; somebody has added another method since."
fence:
  attempts: [old 1 Failed 200s ago, ipmi 1 Failed 200s ago, ipmi 2 Failed 200s ago]
