story: "n208 is a container: it was fenced and declared out of service, and is back under the boot id of its host. Now n202 is lost, and only a person can make n208 serve again."
group: {nodes: [n202, n208, n214]}
nodes:
  n202: silent 60s, fenceable
  n208: online, fence contradicted of boot 1 covers db-9, declared out of service by us
  n214: online, barrier no such volume
record:
  epoch: 5
  claim: held n202
  instances:
  - db-0 on n202
pods:
  db-0: on n202, held, epoch 5, ready
