/**
 * The JOSDK reconcilers of ResourceGroup, NodeFence, FencingMethod and Relocation. They connect the layers: {@code observe} reads the
 * cluster, {@code core} computes the plan, {@code act} performs its writes, and {@code report} updates statuses and emits events.
 */
package io.quorate.reconcile;
