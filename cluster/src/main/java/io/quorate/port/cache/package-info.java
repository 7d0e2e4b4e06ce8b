/**
 * Reduces the number of API requests that a reconciliation makes, without letting a safety decision rest on stale data.
 *
 * <p>
 * Start with {@link io.quorate.port.cache.ReadMode}, which defines where each read comes from. Every group has a
 * {@link io.quorate.port.cache.ReconcileCache} that holds its current mode and earlier results.
 * {@link io.quorate.port.cache.SharedReads} holds the state that all groups share, and creates a
 * {@link io.quorate.port.cache.CachingApi} for one group and one mode. Callers pass that object to the code that reads or writes.
 *
 * <p>
 * Only a pod's readiness and the status are written from cached reads. Safety depends on these further rules:
 *
 * <pre>
 * decision                             live read                      otherwise
 * any other step, Suspended, release   group, record, then pods       a stale cache could hide an instance
 * a node has missed its heartbeats     its Lease, when overdue or     a stalled watch would look like a lost node
 *                                      before a seal proves a stop
 * the boot in which a pod is deleted   the Node, after the deletion   a fence of an earlier boot would pass as proof
 * a kubelet's report proves a stop     the Node, after the report     a new machine of that name would vouch for the old one
 * a node record's entry is orphaned    its object, after the record   a recreated group would lose its reservation
 * a fence proves a stop                that NodeFence                 the node may have sent a heartbeat since
 * a retry after a failed write         everything, or only the node   the plan would repeat the conflict
 *                                      record that had a conflict
 * a fence is decided                   NodeFence, Node and Lease      a node that has returned would be powered off
 * a fencing attempt starts             also all fences and methods,   one machine would be powered off twice, or too many
 *                                      after it was recorded
 * </pre>
 *
 * The pods that determine a node's free capacity may be 5 s older than the live pass; the node record and the scheduler have the last word.
 * Cached objects are trimmed and immutable, so copy one with its builder before you change it.
 */
package io.quorate.port.cache;
