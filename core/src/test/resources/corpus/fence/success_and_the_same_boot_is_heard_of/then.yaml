attempts:
  - ipmi 1 Succeeded
verdict: Contradicted
says: "ipmi says that this boot has ended, but the node still sends heartbeats from it: let it succeed only if the node is off, and try it out; a node that is a container keeps its boot id when it starts again"
