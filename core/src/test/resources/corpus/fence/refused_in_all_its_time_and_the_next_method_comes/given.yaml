story: "For 60 s no Job could be made; another method may need none."
fence:
  attempts: ["ipmi 1 Failed 200s ago: no answer from the BMC", "ipmi 2 Running for 60s: no webhook"]
