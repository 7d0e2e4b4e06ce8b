story: "The Job still pulls its image."
fence:
  attempts: [ipmi 1 Running for 9s]
  answer: waiting
