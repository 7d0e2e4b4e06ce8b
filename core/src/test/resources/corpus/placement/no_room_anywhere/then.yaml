steps: []
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "nowhere, epoch 0"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: "FALSE NoEligibleOwner — No owner can take over. Node n202 has too little cpu: the group requests 2, and the node has 1 free. Node n208 has too little memory: the group requests 4, and the node has 2 free. Node n214 has too little cpu: the group requests 2, and the node has 0 free."
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: "FALSE NoEligibleOwner — No owner can take over. Node n202 has too little cpu: the group requests 2, and the node has 1 free. Node n208 has too little memory: the group requests 4, and the node has 2 free. Node n214 has too little cpu: the group requests 2, and the node has 0 free."
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "counted, DELAYED NoRoom — Node n202 has too little cpu: the group requests 2, and the node has 1 free."
  n208: "counted, DELAYED NoRoom — Node n208 has too little memory: the group requests 4, and the node has 2 free."
  n214: "counted, DELAYED NoRoom — Node n214 has too little cpu: the group requests 2, and the node has 0 free."
not done:
  - "Start: NoEligibleOwner — No owner can take over. Node n202 has too little cpu: the group requests 2, and the node has 1 free. Node n208 has too little memory: the group requests 4, and the node has 2 free. Node n214 has too little cpu: the group requests 2, and the node has 0 free."
  - "Start on n202: NoRoom — Node n202 has too little cpu: the group requests 2, and the node has 1 free."
  - "Start on n208: NoRoom — Node n208 has too little memory: the group requests 4, and the node has 2 free."
  - "Start on n214: NoRoom — Node n214 has too little cpu: the group requests 2, and the node has 0 free."
advice:
  - Free capacity on n202 — kubectl describe node n202
  - Free capacity on n208 — kubectl describe node n208
  - Free capacity on n214 — kubectl describe node n214
look again: 15s
