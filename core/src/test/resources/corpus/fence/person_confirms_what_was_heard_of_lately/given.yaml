story: "Alice has switched it off a moment ago; its last renewal was just before."
fence:
  node: heard
  attested: alice 39s ago
