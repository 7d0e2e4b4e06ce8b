story: "208 fails, and 226 ran there: quorate with 210 and 212, but nothing shows that 208 is off."
proves: [P5, P7]
group: {name: "g226", nodes: [n208, n210, n212]}
nodes:
  n208: silent 25s
record:
  epoch: 1
  claim: held n208
  instances:
  - db-0 on n208
pods:
  db-0: on n208, held, epoch 1, ready
