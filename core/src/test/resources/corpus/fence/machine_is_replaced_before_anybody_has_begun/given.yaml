story: "Who is asked to delete the machine may find the next one under its name: the request is taken back."
proves: [A8]
fence:
  node: replaced
  attempts: [mdr 1 Running for 9s]
  answer: waiting
