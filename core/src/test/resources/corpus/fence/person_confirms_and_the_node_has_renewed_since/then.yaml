attempts: []
verdict: Contradicted
says: "alice confirmed that this boot has ended, but the node has renewed its Lease since then. Make sure that the machine is powered off, and confirm it again."
