story: "Only one method is left, and it is refused for all its time."
fence:
  attempts: [ipmi 1 Failed 300s ago, ipmi 2 Failed 200s ago, "pdu 1 Running for 120s: no webhook"]
