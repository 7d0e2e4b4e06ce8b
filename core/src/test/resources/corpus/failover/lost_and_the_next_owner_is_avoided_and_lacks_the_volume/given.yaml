story: "The next owner is avoided for two more minutes, and never reaches the volume."
group: {nodes: [n202, n208, n214]}
nodes:
  n202: silent 40s, fenceable
  n208: "online, barrier volume disk cannot be reached from there"
  n214: "online, barrier volume disk cannot be reached from there"
record:
  epoch: 1
  claim: held n202
  avoided: ["n208 for 2m because 3 failures of main"]
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 1, ready
