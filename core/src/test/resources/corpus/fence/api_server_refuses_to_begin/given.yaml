story: "A webhook that died with the node refuses every Job."
fence:
  attempts: ["ipmi 1 Failed 200s ago: no answer from the BMC", ipmi 2 Running for 59s]
  answer: "none: no webhook"
