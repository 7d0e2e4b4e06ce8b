package io.quorate.core.voting;

/**
 * A node as the others know it. Who has lost its disk, or has taken over its name, is somebody else.
 *
 * @param number at random, written down once and before anything else
 */
public record Member(String node, long number) {}
