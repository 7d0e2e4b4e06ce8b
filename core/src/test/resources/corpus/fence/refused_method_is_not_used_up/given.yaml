story: "All others have failed; what was never used is tried again."
fence:
  attempts: ["pdu 1 Refused 80s ago: no webhook", ipmi 1 Failed 200s ago, ipmi 2 Failed 200s ago]
