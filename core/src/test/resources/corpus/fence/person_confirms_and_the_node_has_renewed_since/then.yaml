attempts: []
verdict: Contradicted
says: "alice says that it has ended, and the node has renewed its Lease since: make sure that the machine is off, and confirm it again"
