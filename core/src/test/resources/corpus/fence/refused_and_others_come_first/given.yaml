story: "No Job could be made, and others have their turn now. Its time runs on, or the next method would never come."
fence:
  attempts: ["ipmi 1 Running for 59s: no webhook"]
  begun: 3 of 10
