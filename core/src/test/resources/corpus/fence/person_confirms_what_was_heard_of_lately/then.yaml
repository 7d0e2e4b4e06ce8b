attempts: []
verdict: not yet
says: The node sent heartbeats recently. The confirmation takes effect once they have stopped.
