story: "The operator was killed between the entry and the Job: it is as if nothing had been written."
fence:
  attempts: [ipmi 1 Running for 60s]
