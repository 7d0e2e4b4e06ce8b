story: "Alice has looked: the machine is off."
fence:
  attested: alice 41s ago
