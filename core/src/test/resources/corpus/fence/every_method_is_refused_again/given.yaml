story: "A person was asked for; that stays so while the methods are tried anew."
fence:
  refused: true
  attempts: ["ipmi 1 Running for 9s: no webhook"]
  answer: "none: no webhook"
