package io.quorate.core.state;

/**
 * Something that keeps a group's pods off a node.
 *
 * @param why a fragment, such as "taint a:NoSchedule is not tolerated"
 * @param requirement what a suitable node does, such as "has the label disk=ssd"
 * @param lasting false if it usually goes away by itself, as most taints do
 */
public record Barrier(String why, String requirement, boolean lasting) {}
