story: "The method of the present attempt was deleted."
fence:
  attempts: [gone 1 Running for 1s]
  answer: running
