story: "The Job still pulls its image, and the node has booted: it would hit the next boot."
fence:
  node: anew
  attempts: [ipmi 1 Running for 9s]
  answer: waiting
