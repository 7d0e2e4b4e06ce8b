story: "The node answers again before anything was tried."
fence:
  node: heard
