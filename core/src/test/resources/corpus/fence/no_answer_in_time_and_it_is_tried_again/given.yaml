story: "Nothing came of the first attempt in its 60 s."
fence:
  attempts: [ipmi 1 Running for 60s]
  answer: "running: waits for the BMC"
