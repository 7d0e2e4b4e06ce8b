story: "A person was asked; now the API server lets a method begin."
fence:
  refused: true
  attempts: ["ipmi 1 Running for 9s: no webhook"]
  answer: running
