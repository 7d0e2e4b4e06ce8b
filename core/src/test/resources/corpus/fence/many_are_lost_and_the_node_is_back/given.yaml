story: "Three of the ten nodes of a zone are being fenced, and this one answers again."
fence:
  node: heard
  begun: 3 of 10
