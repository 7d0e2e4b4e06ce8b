story: "What was said to be off was heard of: its silence proves nothing any more."
fence:
  attested: alice 41s ago
  refuted: alice says that it has ended, and it was heard of
