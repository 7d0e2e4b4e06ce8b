story: "Alice had looked: the machine was off. Since then it has booted, renewed its Lease once, and was cut off."
fence:
  attested: alice 300s ago, renewed since
