story: "The first attempt has 60 s, and runs for 59."
fence:
  attempts: [ipmi 1 Running for 59s]
  answer: "running: waits for the BMC"
