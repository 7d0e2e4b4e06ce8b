package io.quorate.port.cache;

/**
 * The oldest reads that a group accepts when it reuses a request that was made for another group. Both values are times on the
 * operator's monotonic clock, in nanoseconds.
 *
 * @param nodes limit for Nodes, their Leases and records, and the pods on them
 * @param fences limit for the list of NodeFences
 */
record Freshness(long nodes, long fences) {

    Freshness withNodes(long time) { return new Freshness(time, fences); }

    Freshness withFences(long time) { return new Freshness(nodes, time); }
}
