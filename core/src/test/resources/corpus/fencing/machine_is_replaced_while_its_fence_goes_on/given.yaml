story: "The fence that is under way has had another machine take n202's place: nobody has to do anything."
group: {nodes: [n202, n208, n214]}
nodes:
  n202: online, another, boot 2, fence running of boot 1 covers db-0
record:
  epoch: 1
  claim: released n202 because NodeMissing
  instances:
  - db-0 on n202, stopping in boot 1
pods:
  db-0: on n202, held, epoch 1, deleted, running
