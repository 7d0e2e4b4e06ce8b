story: "The API server was out of reach: the silence may be our own."
proves: [B8]
fence:
  node: unproven
  urgent: true
