story: "The node answers again, and the method is at work: what comes of it has to be known."
fence:
  node: heard
  attempts: [ipmi 1 Running for 9s]
  answer: running
