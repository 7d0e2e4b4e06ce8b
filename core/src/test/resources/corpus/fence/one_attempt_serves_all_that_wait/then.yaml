attempts:
  - "ipmi 1 Running, serves uid-b, uid-c"
verdict: not yet
says: "Fencing the node with ipmi, attempt 1."
