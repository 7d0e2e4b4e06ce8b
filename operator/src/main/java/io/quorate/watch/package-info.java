/**
 * The operator's informers, and the rules that turn their events into reconciliations. {@link
 * io.quorate.watch.EventSources} starts the informers, and {@link io.quorate.watch.Triggers} decides which groups each event
 * concerns. A cached input triggers its readers from the event of that same cache. At the time of the write, they would still plan from
 * the old version. Triggers marked with * are batched for up to a second.
 *
 * <pre>
 * change                                               reconciles
 * a group's pod, record, workload spec or Relocation   that group; both groups if the object moves between two
 * a Node, its heartbeat state, or a remediation        the groups of that node
 * the same or an agent's first sync, on a candidate    the groups that need a new owner and select it*
 * a NodeFence                                          the groups whose pods it covers; the node's other groups* if it is the
 *                                                      first of its boot, has an attempt, or was given up
 * the state in a node record                           the groups of that node*
 * a reservation in a node record                       its group*, those that share a constraint*, those that need capacity*
 * another group's spec, active node or readiness       the groups that read it through constraints
 * an agent's sync                                      the groups of its node whose observations have changed
 * a FencingMethod, or a new leader                     all groups
 * </pre>
 */
package io.quorate.watch;
