story: "The stop that took too long has come to its end, and the method is at work."
fence:
  node: heard
  urgent: true
  awaited: false
  attempts: [ipmi 1 Running for 9s]
  answer: running
