story: "Another machine has the node's name: it is innocent."
proves: [A8]
fence:
  node: replaced
