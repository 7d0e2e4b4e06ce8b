story: "The node is silent, and nothing was tried yet."
fence: {}
