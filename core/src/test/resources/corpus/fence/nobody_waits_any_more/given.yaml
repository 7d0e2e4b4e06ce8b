story: "The pod has stopped meanwhile: nothing is tried that nobody needs."
fence:
  awaited: false
