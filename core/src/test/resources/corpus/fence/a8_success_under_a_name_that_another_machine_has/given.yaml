story: "The method goes by the node's name: it may have switched off the wrong machine."
proves: [A8]
fence:
  node: replaced
  attempts: [ipmi 1 Running for 9s]
  answer: succeeded
