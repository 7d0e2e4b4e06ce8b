/**
 * Reduces the number of API requests that a reconciliation makes, without letting a safety decision rest on stale data.
 *
 * <p>
 * Start with {@link io.quorate.port.cache.ReadMode}, which defines where each read comes from. Every group has a
 * {@link io.quorate.port.cache.ReconcileCache} that holds its current mode and earlier results.
 * {@link io.quorate.port.cache.SharedReads} holds the state that all groups share, and creates a
 * {@link io.quorate.port.cache.CachingApi} for one group and one mode. Callers pass that object to the code that reads or writes.
 */
package io.quorate.port.cache;
