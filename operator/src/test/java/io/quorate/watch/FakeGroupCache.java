package io.quorate.watch;

import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.IndexerResourceCache;
import io.quorate.api.v1alpha1.ResourceGroup;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** JOSDK's cache of groups, as a view of a collection that the test changes. */
public final class FakeGroupCache implements IndexerResourceCache<ResourceGroup> {

    private final Collection<ResourceGroup> groups;
    private final Map<String, Function<ResourceGroup, List<String>>> indexers = new HashMap<>();

    public FakeGroupCache(Collection<ResourceGroup> groups) {
        this.groups = groups;
    }

    @Override
    public void addIndexers(Map<String, Function<ResourceGroup, List<String>>> more) { indexers.putAll(more); }

    @Override
    public List<ResourceGroup> byIndex(String index, String key) {
        return list(g -> indexers.get(index).apply(g).contains(key)).toList();
    }

    @Override
    public Optional<ResourceGroup> get(ResourceID id) {
        return list(g -> ResourceID.fromResource(g).equals(id)).findFirst();
    }

    @Override
    public Stream<ResourceID> keys() { return groups.stream().map(ResourceID::fromResource); }

    @Override
    public Stream<ResourceGroup> list(Predicate<ResourceGroup> filter) { return groups.stream().filter(filter); }

    @Override
    public Stream<ResourceGroup> list(String namespace, Predicate<ResourceGroup> filter) {
        return list(filter).filter(g -> g.getMetadata().getNamespace().equals(namespace));
    }
}
