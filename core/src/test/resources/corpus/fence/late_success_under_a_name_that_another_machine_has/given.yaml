story: "An attempt that was given up ends well, and another machine has the name by then."
proves: [A8]
fence:
  node: replaced
  attempts: [pdu 1 TimedOut 9s ago]
  answer: succeeded
