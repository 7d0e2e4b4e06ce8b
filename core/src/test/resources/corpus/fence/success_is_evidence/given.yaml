story: "The method says that the node is off."
fence:
  attempts: [ipmi 1 Running for 9s]
  answer: succeeded
