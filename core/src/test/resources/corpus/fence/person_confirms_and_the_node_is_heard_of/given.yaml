story: "Alice has looked at another machine."
fence:
  node: heard
  attested: alice 41s ago
