story: "The first attempt was refused, the second failed: a Job goes by its number, so the next one is the third."
fence:
  attempts: ["ipmi 1 Refused 80s ago: no webhook", ipmi 2 Failed 60s ago, pdu 1 Failed 9s ago]
