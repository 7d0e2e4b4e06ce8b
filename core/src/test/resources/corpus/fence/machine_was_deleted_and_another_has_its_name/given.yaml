story: "The method has noted the machine when it began, and deleted that: whatever has the node's name now."
fence:
  node: replaced
  attempts: [mdr 1 Running for 9s]
  answer: MachineGone
