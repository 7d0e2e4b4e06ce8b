package io.quorate.observe;

import io.quorate.core.record.Allocation;
import io.quorate.core.record.NodeRecord;
import io.quorate.core.state.ObservedNode;
import io.quorate.observe.policy.Declarations;
import io.quorate.port.cache.CachingReader;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the groups that would compete with a group for its other owners if its active node failed. Reads only the informer cache. */
final class SharedOwners {

    private SharedOwners() {}

    /** Returns the nodes on which the group needs capacity, each with the groups of the active node that list it, by name. */
    static Map<String, ObservedNode> marked(CachingReader api, ObservedNode active, Collection<ObservedNode> nodes) {
        var allocations = active.record().map(NodeRecord::allocations).orElse(List.of());
        var pods = allocations.stream().mapToLong(a -> a.demand(Allocation.PODS)).sum();
        var scarce = nodes.stream().filter(node -> node.room().free().entrySet().stream()
                .anyMatch(free -> !free.getKey().equals(Allocation.PODS) || free.getValue() <= pods)).toList();
        if (scarce.isEmpty()) {
            return Map.of();
        }
        var groupsByOwner = new HashMap<String, Set<String>>();
        allocations.stream()
                .map(Allocation::group)
                .forEach(key -> {
                    var names = key.split("/", 2);
                    api.cachedGroup(names[0], names[names.length - 1]).filter(group -> group.getSpec() != null)
                            .map(Declarations::owners)
                            .ifPresent(owners -> owners.forEach(
                                    owner -> groupsByOwner.computeIfAbsent(owner, _ -> new HashSet<>()).add(key)));
                });
        return scarce.stream().collect(Collectors.toMap(ObservedNode::name,
                node -> node.with(node.room().withListedBy(groupsByOwner.getOrDefault(node.name(), Set.of())),
                        node.record())));
    }
}
