attempts: []
verdict: NodeReturned
says: No group is waiting for this fence any more.
