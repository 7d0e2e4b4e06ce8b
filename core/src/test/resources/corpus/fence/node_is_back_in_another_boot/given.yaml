story: "The node has booted, and its kubelet tells what stopped."
fence:
  node: anew
