attempts:
  - "ipmi 1 Running, serves uid-b, uid-c"
verdict: not yet
says: "ipmi, attempt 1"
