story: "Three of the ten nodes of a zone are being fenced: to switch all off at once is seldom what helps."
fence:
  begun: 3 of 10
