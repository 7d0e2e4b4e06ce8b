/**
 * Determines whether a group's pods fit on a node: free resources, taints, affinity and volume topology.
 */
package io.quorate.observe.capacity;
