story: "An attempt was given up; another method has its turn."
fence:
  attempts: [pdu 1 TimedOut 9s ago]
  answer: running
