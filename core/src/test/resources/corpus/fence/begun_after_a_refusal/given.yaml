story: "What was refused at first runs now: the refusal is told no more."
fence:
  attempts: ["ipmi 1 Running for 9s: no webhook"]
  answer: "running: waits for the BMC"
