story: "The node was fenced, and stays off."
fence:
  attempts: [ipmi 1 Succeeded 60s ago]
