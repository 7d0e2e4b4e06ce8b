story: "The Job still pulls its image, and the node answers again: it is taken back."
fence:
  node: heard
  attempts: [ipmi 1 Running for 9s]
  answer: waiting
