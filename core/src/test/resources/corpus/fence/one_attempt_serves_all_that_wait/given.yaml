story: "Two more groups have asked for a fence of the same boot."
fence:
  beside: [uid-b, uid-c]
