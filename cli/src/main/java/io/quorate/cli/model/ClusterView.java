package io.quorate.cli.model;

import io.quorate.api.v1alpha1.OwnerStatus;
import io.quorate.api.v1alpha1.ResourceGroup;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;

/** The groups that a command is about, problems first, and the operator whose verdict they show. */
public record ClusterView(OperatorView operator, List<GroupView> groups) {

    public ClusterView {
        groups = groups.stream().sorted(GroupView.PROBLEMS_FIRST).toList();
    }

    public static ClusterView of(OperatorView operator, Collection<ResourceGroup> groups) {
        return new ClusterView(operator, groups.stream().map(GroupView::of).toList());
    }

    public ClusterView filter(Predicate<GroupView> wanted) {
        return new ClusterView(operator, groups.stream().filter(wanted).toList());
    }

    public List<String> nodes() {
        return groups.stream().flatMap(group -> group.owners().stream()).map(OwnerStatus::node).distinct().toList();
    }
}
