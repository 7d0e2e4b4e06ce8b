story: "What was said to be off was heard of, and has booted since."
fence:
  node: anew
  attested: alice 41s ago
  refuted: alice says that it has ended, and it was heard of
