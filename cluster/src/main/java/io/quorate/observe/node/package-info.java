/**
 * Converts Nodes, NodeFences and FencingMethods into planner input, including the rate limit for fencing.
 */
package io.quorate.observe.node;
