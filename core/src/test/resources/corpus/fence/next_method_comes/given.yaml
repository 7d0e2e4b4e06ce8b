story: "The first method has failed as often as it may."
fence:
  attempts: ["ipmi 1 Failed 200s ago: no answer from the BMC", ipmi 2 Running for 5s]
  answer: "failed: no answer from the BMC"
