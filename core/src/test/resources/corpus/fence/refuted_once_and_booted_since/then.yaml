attempts: []
verdict: Attested
says: alice confirmed that this boot has ended.
