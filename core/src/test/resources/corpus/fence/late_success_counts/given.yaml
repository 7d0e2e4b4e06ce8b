story: "An attempt was given up, and has come to a good end after all."
fence:
  attempts: [pdu 1 TimedOut 9s ago]
  answer: succeeded
