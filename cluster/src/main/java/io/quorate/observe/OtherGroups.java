package io.quorate.observe;

import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.api.v1alpha1.ResourceGroupStatus;
import io.quorate.core.record.Allocation;
import io.quorate.core.spec.Constraint;
import io.quorate.core.spec.Declaration;
import io.quorate.core.state.ObservedNode;
import io.quorate.core.state.Surroundings.Other;
import io.quorate.observe.policy.Declarations;
import io.quorate.port.ApiReader;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The groups that matter to one: those that its constraints name, those that these wait for in turn, and those that want
 * to be apart from it. Each is one read; a group to which none matters costs none.
 */
public final class OtherGroups {

    private final ApiReader api;

    OtherGroups(ApiReader api) {
        this.api = api;
    }

    Map<String, Other> of(Declaration declared, Collection<ObservedNode> nodes) {
        var found = new HashMap<String, Other>();
        var next = new ArrayDeque<String>();
        declared.constraints().stream().map(Constraint::group).forEach(next::add);
        nodes.stream().flatMap(n -> n.record().stream()).flatMap(r -> r.allocations().stream())
                .filter(a -> a.apart().contains(declared.key())).map(Allocation::group).forEach(next::add);
        while (!next.isEmpty()) {
            var key = next.remove();
            if (!key.equals(declared.key()) && !found.containsKey(key)) {
                var other = read(key);
                found.put(key, other);
                other.constraints().stream().filter(Constraint::waits).map(Constraint::group).forEach(next::add);
            }
        }
        return found;
    }

    private Other read(String key) {
        var names = key.split("/", 2);
        return api.group(names[0], names[1]).map(OtherGroups::sight)
                .orElse(Other.NONE);
    }

    /** Everything that the plans of other groups read of this group. */
    public static Other sight(ResourceGroup group) {
        var status = Optional.ofNullable(group.getStatus());
        var declared = Optional.ofNullable(group.getSpec()).map(_ -> Declarations.of(group));
        // What is stopped as asked is ready, too, and nothing to start after.
        var ready = group.holds("Ready") && group.holds("Active");
        return new Other(true, status.map(ResourceGroupStatus::activeNode), ready,
                declared.map(Declaration::priority).orElse(0), declared.map(Declaration::hosts).orElse(List.of()),
                declared.map(Declaration::constraints).orElse(List.of()), group.holds("ReadyToFailOver"));
    }
}
