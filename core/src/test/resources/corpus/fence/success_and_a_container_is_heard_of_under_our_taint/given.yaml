story: "The node is a container: it was off, and has started again under the boot id of its host. Its volumes were to detach, and only a person can say that it serves again."
fence:
  node: heard
  tainted: n208
  attempts: [ipmi 1 Succeeded 60s ago]
