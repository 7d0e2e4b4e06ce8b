steps: []
verdict: "YES — 3 of 3 owners online, 2 needed"
active: "nowhere, epoch 0"
resources:
  - "main: db-0 Waiting"
conditions:
  Ready: "FALSE Contradiction — waits for itself: shop/orders-db for shop/ledger for shop/orders-db; take one of these out of spec.constraints"
  Quorate: "TRUE Majority — 3 of 3 owners online, 2 needed"
  Active: "FALSE Contradiction — waits for itself: shop/orders-db for shop/ledger for shop/orders-db; take one of these out of spec.constraints"
  Exclusive: TRUE NoOtherInstance — nothing else can be running
  Suspended: FALSE Quorate
  Stalled: "TRUE Contradiction — waits for itself: shop/orders-db for shop/ledger for shop/orders-db; take one of these out of spec.constraints"
  ReadyToFailOver: FALSE NotActive
votes:
  n202: "counted, READY Eligible"
  n208: "counted, READY Eligible"
  n214: "counted, READY Eligible"
not done:
  - "Start: Contradiction — waits for itself: shop/orders-db for shop/ledger for shop/orders-db; take one of these out of spec.constraints"
look again: 15s
