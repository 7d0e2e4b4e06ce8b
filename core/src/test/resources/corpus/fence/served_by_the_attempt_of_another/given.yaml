story: "Another group's fence of this boot has succeeded, and this request was there before it began."
fence:
  served: ipmi 1 Succeeded 20s ago
