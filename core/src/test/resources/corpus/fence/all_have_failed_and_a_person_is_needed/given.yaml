story: "Nothing is left to try."
fence:
  attempts: ["ipmi 1 Failed 300s ago: no answer", "ipmi 2 Failed 200s ago: no answer from the BMC", pdu 1 Running for 5s]
  answer: "failed: no such outlet"
