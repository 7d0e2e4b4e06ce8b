package io.quorate.core.forecast;

import java.util.Collection;
import java.util.Set;

/**
 * A hypothetical event that hits all of its nodes at once.
 *
 * @param lost the nodes that lose power and stay off
 * @param drained the nodes that are cordoned and have their pods evicted. They still count toward quorum
 */
public record Outage(Set<String> lost, Set<String> drained) {

    public Outage {
        lost = Set.copyOf(lost);
        drained = Set.copyOf(drained);
    }

    public static Outage losing(Collection<String> nodes) { return new Outage(Set.copyOf(nodes), Set.of()); }

    public boolean hits(String node) { return lost.contains(node) || drained.contains(node); }
}
