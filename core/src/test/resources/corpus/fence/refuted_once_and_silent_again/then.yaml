attempts: []
verdict: Contradicted
says: "alice says that it has ended, and it was heard of"
