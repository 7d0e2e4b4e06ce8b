attempts:
  - "ipmi 1 Failed — another machine has the node's name by now: which one was switched off is not known"
verdict: NodeReturned
says: another machine has the node's name; make sure that the one with the system uuid of this fence is off
