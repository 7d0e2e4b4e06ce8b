attempts: []
verdict: Contradicted
says: "alice reported that this boot has ended, but the node still sends heartbeats from the same boot. Check which machine is powered off, and confirm that one."
