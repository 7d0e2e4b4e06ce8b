steps: []
verdict: YES — The group has 3 of 3 owners online and needs 2.
active: "nowhere, epoch 0"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: "FALSE NoEligibleOwner — No owner can take over. Node n1 has too little capacity for pods: the group requests 1, and the node has 0 free. Node n2 has too little capacity for pods: the group requests 1, and the node has 0 free. Node n3 has too little capacity for pods: the group requests 1, and the node has 0 free."
  Quorate: TRUE Majority — The group has 3 of 3 owners online and needs 2.
  Active: "FALSE NoEligibleOwner — No owner can take over. Node n1 has too little capacity for pods: the group requests 1, and the node has 0 free. Node n2 has too little capacity for pods: the group requests 1, and the node has 0 free. Node n3 has too little capacity for pods: the group requests 1, and the node has 0 free."
  Exclusive: TRUE NoOtherInstance — No other instance can be running.
  Suspended: FALSE Quorate
  Stalled: "TRUE NoEligibleOwner — No owner can take over. Node n1 has too little capacity for pods: the group requests 1, and the node has 0 free. Node n2 has too little capacity for pods: the group requests 1, and the node has 0 free. Node n3 has too little capacity for pods: the group requests 1, and the node has 0 free."
  ReadyToFailOver: FALSE NotActive
votes:
  n1: "counted, DELAYED NoRoom — Node n1 has too little capacity for pods: the group requests 1, and the node has 0 free."
  n2: "counted, DELAYED NoRoom — Node n2 has too little capacity for pods: the group requests 1, and the node has 0 free."
  n3: "counted, DELAYED NoRoom — Node n3 has too little capacity for pods: the group requests 1, and the node has 0 free."
not done:
  - "Start: NoEligibleOwner — No owner can take over. Node n1 has too little capacity for pods: the group requests 1, and the node has 0 free. Node n2 has too little capacity for pods: the group requests 1, and the node has 0 free. Node n3 has too little capacity for pods: the group requests 1, and the node has 0 free."
  - "Start on n1: NoRoom — Node n1 has too little capacity for pods: the group requests 1, and the node has 0 free."
  - "Start on n2: NoRoom — Node n2 has too little capacity for pods: the group requests 1, and the node has 0 free."
  - "Start on n3: NoRoom — Node n3 has too little capacity for pods: the group requests 1, and the node has 0 free."
advice:
  - Free capacity on n1 — kubectl describe node n1
  - Free capacity on n2 — kubectl describe node n2
  - Free capacity on n3 — kubectl describe node n3
look again: 15s
