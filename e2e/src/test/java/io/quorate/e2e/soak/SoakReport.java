package io.quorate.e2e.soak;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.quorate.api.v1alpha1.HistoryEntry;
import io.quorate.api.v1alpha1.NodeFence;
import io.quorate.api.v1alpha1.PhasesStatus;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.e2e.cluster.Groups;
import io.quorate.e2e.soak.SoakPlan.Event;
import io.quorate.observe.node.Fences;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What became of the groups in a soak, in words: how it ended, and what happened when. */
final class SoakReport {

    private record Move(String group, HistoryEntry entry) {

        @Override
        public String toString() {
            var took = entry.duration();
            return "%s  %s: %s to %s, %s, %s: noticed %s, stopped %s, fenced %s, started %s".formatted(entry.time(),
                    group,
                    entry.from(), entry.to(), entry.evidence(), took.total(), took.detect(), took.stop(), took.fence(),
                    took.start());
        }
    }

    private final KubernetesClient client;
    private final Groups groups;
    /** By time; a group shows only its last ones. */
    private final Map<String, Move> failovers = new ConcurrentSkipListMap<>();

    SoakReport(KubernetesClient client, Groups groups) {
        this.client = client;
        this.groups = groups;
    }

    /** Notes the failovers that the groups tell of now. */
    void note() {
        groups.all().stream().filter(g -> g.getStatus() != null && g.getStatus().history() != null).forEach(g -> g
                .getStatus().history().stream()
                .filter(h -> "Failover".equals(h.action()) && h.duration() != null && h.duration().total() != null)
                .forEach(h -> failovers.put(h.time() + name(g), new Move(name(g), h))));
    }

    private static String name(ResourceGroup group) { return group.getMetadata().getName(); }

    /** Groups that are not active, and why; empty if all are. */
    List<String> unwell() {
        return groups.all().stream().map(SoakReport::name).filter(g -> !groups.status(g, "Ready").equals("True"))
                .map(g -> g + ": " + groups.reason(g, "Ready") + ", " + groups.message(g, "Ready")
                        + groups.pods(g).stream().map(p -> "; " + p.getMetadata().getName() + " on "
                                + p.getSpec().getNodeName() + " " + p.getStatus().getPhase()
                                + Optional.ofNullable(p.getMetadata().getDeletionTimestamp()).map(t -> ", deleted " + t)
                                        .orElse(""))
                                .collect(Collectors.joining()))
                .toList();
    }

    String text(List<String> fouls, Collection<Event> struck, Collection<String> missed) {
        note();
        var fences = client.resources(NodeFence.class).list().getItems();
        return list("broken invariants", fouls) + list("groups that are not active in the end", unwell())
                + kinds("troubles", struck.stream().map(e -> SoakPlan.words(e.trouble())))
                + kinds("fences", fences.stream().map(f -> f.getSpec().reason() + " " + verdict(f)))
                + "failovers: " + failovers.size() + spread("noticed after", PhasesStatus::detect)
                + spread("proven, or a fence asked for, after", PhasesStatus::stop)
                + spread("fenced in", PhasesStatus::fence) + spread("started in", PhasesStatus::start)
                + spread("in all", PhasesStatus::total) + "\n"
                + list("each failover", failovers.values())
                + list("each fence", fences.stream().map(SoakReport::words).sorted().toList())
                + list("what struck whom", struck) + list("could not be done at its time", missed);
    }

    private static String verdict(NodeFence fence) {
        return Fences.condition(fence).map(Condition::getReason).orElse("not looked at");
    }

    private static String words(NodeFence fence) {
        return "%s  %s: %s, %s".formatted(fence.getMetadata().getCreationTimestamp(), fence.getSpec().node(),
                verdict(fence), Fences.condition(fence).map(Condition::getMessage).orElse(""));
    }

    private static String list(String what, Collection<?> lines) {
        return what + ": " + (lines.isEmpty() ? "none" : lines.size()) + "\n"
                + lines.stream().map(l -> "  " + l + "\n").collect(Collectors.joining());
    }

    private static String kinds(String what, Stream<String> all) {
        var kinds = all.collect(Collectors.groupingBy(Function.identity(), TreeMap::new, Collectors.counting()));
        return what + ": " + kinds.values().stream().mapToLong(Long::longValue).sum() + "\n" + kinds.entrySet().stream()
                .map(e -> "  %4d %s%n".formatted(e.getValue(), e.getKey())).collect(Collectors.joining());
    }

    private String spread(String what, Function<PhasesStatus, String> part) {
        var seconds = failovers.values().stream().map(m -> part.apply(m.entry().duration())).filter(Objects::nonNull)
                .map(s -> Integer.parseInt(s.replace("s", ""))).sorted().toList();
        return seconds.isEmpty()
                ? ""
                : "\n  " + what + ": " + seconds.getFirst() + " to " + seconds.getLast() + " s, half within "
                        + seconds.get(seconds.size() / 2) + " s, nine of ten within "
                        + seconds.get(seconds.size() * 9 / 10) + " s";
    }
}
