package io.quorate.core.spec;

import io.quorate.core.reason.Kubectl;
import io.quorate.core.record.Evidence;
import io.quorate.core.record.Lists;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * What the user declared.
 *
 * @param nodes the owner list, in order; the first is the home node, and those that only vote come last
 * @param priority higher goes first where room is short
 * @param resources what the group consists of, in an order in which each comes after those that it needs
 * @param recovery how long a failover may take, by which it is measured
 * @param deleting whether the group is being deleted
 * @param pool present if the owners are selected by label. {@code nodes} is then the list in force, and empty before the first one
 */
public record Declaration(String namespace, String name, String uid, List<String> nodes, Run run, int priority,
        QuorumPolicy quorum, StartupPolicy startup, FailoverPolicy failover, FailbackPolicy failback,
        FencingPolicy fencing, List<Resource> resources, List<Constraint> constraints, Optional<Duration> recovery,
        boolean deleting, Optional<OwnerPool> pool) {

    /** Whether Quorate acts for the group. */
    public enum Run {
        ALWAYS,
        /** Observe, touch nothing; only what is proven stopped is let go. */
        PAUSED,
        /** Stop it, in order, and keep it stopped. */
        STOPPED
    }

    public Declaration {
        nodes = List.copyOf(nodes);
        resources = List.copyOf(resources);
        constraints = List.copyOf(constraints);
    }

    public Declaration withNodes(List<String> next) {
        return new Declaration(namespace, name, uid, next, run, priority, quorum, startup, failover, failback, fencing,
                resources,
                constraints, recovery, deleting, pool);
    }

    public Kubectl kubectl() { return new Kubectl(namespace, name); }

    public String key() { return namespace + "/" + name; }

    public boolean accepts(Evidence.Kind kind) { return kind.always() || fencing.accepts().contains(kind); }

    /** The home node. */
    public String home() { return nodes.getFirst(); }

    public List<Resource> workloads() { return Lists.filter(resources, Resource::workload); }

    public boolean lists(String node) { return nodes.contains(node); }

    public boolean votesOnly(String node) { return quorum.voters().contains(node); }

    /** Returns the owners that may run the group, which are those of {@code spec.nodes}. */
    public List<String> hosts() {
        return Lists.filter(nodes, n -> !votesOnly(n));
    }

    /** What starts after a resource, at once or in the end. */
    public Set<String> dependents(String resource) {
        var found = new TreeSet<String>();
        // Each resource stands behind those that it needs, so that one pass finds all.
        for (var one : resources) {
            if (one.after().stream().anyMatch(a -> a.equals(resource) || found.contains(a))) {
                found.add(one.name());
            }
        }
        return found;
    }
}
