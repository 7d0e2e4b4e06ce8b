story: "Another group's fence of this boot has succeeded while this one's is at work."
fence:
  served: ipmi 1 Succeeded 20s ago
  attempts: [ipmi 1 Running for 1s]
  answer: running
