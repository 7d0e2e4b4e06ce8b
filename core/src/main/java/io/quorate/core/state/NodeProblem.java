package io.quorate.core.state;

import java.time.Instant;

/**
 * A condition of a node that a group lists as unhealthy.
 *
 * @param condition its type and status, as in {@code KernelDeadlock=True}
 * @param leaveAt when it will have lasted long enough for the group to give up the node
 */
public record NodeProblem(String condition, Instant leaveAt) {}
