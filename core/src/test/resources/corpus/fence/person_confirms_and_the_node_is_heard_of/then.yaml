attempts: []
verdict: Contradicted
says: "alice says that this boot has ended, but the node still sends heartbeats from it: make sure which machine is off, and confirm that"
