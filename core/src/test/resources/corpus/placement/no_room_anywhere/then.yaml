steps: []
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "nowhere, epoch 0"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: "FALSE NoEligibleOwner — no owner can take over: n202 (asks for 2 cpu, 1 free), n208 (asks for 4 memory, 2 free), n214 (asks for 2 cpu, 0 free)"
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: "FALSE NoEligibleOwner — no owner can take over: n202 (asks for 2 cpu, 1 free), n208 (asks for 4 memory, 2 free), n214 (asks for 2 cpu, 0 free)"
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: FALSE NoPersonNeeded
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "counted, DELAYED NoRoom — asks for 2 cpu, 1 free"
  n208: "counted, DELAYED NoRoom — asks for 4 memory, 2 free"
  n214: "counted, DELAYED NoRoom — asks for 2 cpu, 0 free"
not done:
  - "Start: NoEligibleOwner — no owner can take over: n202 (asks for 2 cpu, 1 free), n208 (asks for 4 memory, 2 free), n214 (asks for 2 cpu, 0 free)"
  - "Start on n202: NoRoom — asks for 2 cpu, 1 free"
  - "Start on n208: NoRoom — asks for 4 memory, 2 free"
  - "Start on n214: NoRoom — asks for 2 cpu, 0 free"
look again: 15s
