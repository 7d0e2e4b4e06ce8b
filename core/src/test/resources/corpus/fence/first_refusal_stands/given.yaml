story: "The API server refuses in other words each time; each word that changes would be a write."
fence:
  attempts: ["ipmi 1 Running for 9s: no webhook"]
  answer: "none: another webhook"
