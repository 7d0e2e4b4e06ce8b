package io.quorate.core.voting;

/**
 * The identity of a node in the quorum lease. A node that has lost its state directory, or another machine that reuses
 * the node's name, gets a new number. It is therefore a different member and cannot cast the votes of the old one.
 *
 * <p>The component names are JSON keys in stored files and in messages, and must not change.
 *
 * @param node the name of the Kubernetes Node
 * @param number a random number that the agent persists once, before any other state
 */
public record Member(String node, long number) {}
