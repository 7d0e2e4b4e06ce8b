package io.quorate.watch;

import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.IndexerResourceCache;
import io.quorate.api.v1alpha1.AfterGroupSpec;
import io.quorate.api.v1alpha1.ConstraintsSpec;
import io.quorate.api.v1alpha1.NeighbourSpec;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.api.v1alpha1.ResourceGroupSpec;
import io.quorate.observe.OtherGroups;
import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds the groups whose plan reads a given group through constraints. This is the inverse of {@link OtherGroups}. */
final class GroupDependencies {

    private static final String BY_CONSTRAINT = "by-constraint";

    private final IndexerResourceCache<ResourceGroup> groups;

    GroupDependencies(IndexerResourceCache<ResourceGroup> groups) {
        this.groups = groups;
        groups.addIndexer(BY_CONSTRAINT, g -> named(g).map(GroupDependencies::key).toList());
    }

    /** The groups that read something which the event has changed. Most status updates change nothing that they read. */
    Set<ResourceID> affectedBy(CacheEvent<ResourceGroup> event) {
        var changed = ResourceID.fromResource(event.latest());
        var readers = new LinkedHashSet<ResourceID>();
        if (event.changes(ResourceGroup::getSpec)) {
            readers.addAll(namingTransitively(changed));
        } else {
            naming(changed).forEach(readers::add);
        }
        event.versions().flatMap(GroupDependencies::keptApart).forEach(readers::add);
        return readers.isEmpty() || event.changes(OtherGroups::sight) ? readers : Set.of();
    }

    /** The groups whose constraints name the given group. */
    Stream<ResourceID> naming(ResourceID group) {
        return groups.byIndex(BY_CONSTRAINT, key(group)).stream().map(ResourceID::fromResource);
    }

    /** The check for unsatisfiable constraints follows chains of groups, and reads the spec of each. */
    private Set<ResourceID> namingTransitively(ResourceID group) {
        var found = new LinkedHashSet<ResourceID>();
        var pending = new ArrayDeque<>(List.of(group));
        while (!pending.isEmpty()) {
            naming(pending.remove()).filter(found::add).forEach(pending::add);
        }
        return found;
    }

    /** The groups in its {@code differentNode}. That constraint binds both sides, so they read this group too. */
    private static Stream<ResourceID> keptApart(ResourceGroup group) {
        return constraints(group, ConstraintsSpec::differentNode).map(c -> sibling(group, c.group()));
    }

    private static Stream<ResourceID> named(ResourceGroup group) {
        var placed = Stream.concat(constraints(group, ConstraintsSpec::sameNode),
                constraints(group, ConstraintsSpec::differentNode)).map(NeighbourSpec::group);
        return Stream.concat(constraints(group, ConstraintsSpec::startAfter).map(AfterGroupSpec::group), placed)
                .map(name -> sibling(group, name));
    }

    private static <T> Stream<T> constraints(ResourceGroup group, Function<ConstraintsSpec, List<T>> kind) {
        return Optional.ofNullable(group.getSpec()).map(ResourceGroupSpec::constraints).map(kind).orElse(List.of())
                .stream();
    }

    private static ResourceID sibling(ResourceGroup group, String name) {
        return new ResourceID(name, group.getMetadata().getNamespace());
    }

    static String key(ResourceID group) { return group.getNamespace().orElse("") + "/" + group.getName(); }
}
