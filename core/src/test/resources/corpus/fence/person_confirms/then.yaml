attempts: []
verdict: Attested
says: by alice
