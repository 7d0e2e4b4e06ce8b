package io.quorate.simulation;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.quorate.api.v1alpha1.AfterGroupSpec;
import io.quorate.api.v1alpha1.NeighbourSpec;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.observe.heartbeat.Heartbeats;
import io.quorate.observe.heartbeat.Silence;
import io.quorate.record.GroupRecords;
import io.quorate.simulation.Watches.Kind;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * When an operator looks at a group or a fence: for what {@code Wakeups} is told of by its watches, when the time has come
 * that the last look asked for, and else after the framework's maximal interval.
 */
final class Wakes {

    private static final Duration GROUP_INTERVAL = Duration.ofMinutes(5);
    private static final Duration FENCE_INTERVAL = Duration.ofHours(1);

    /** Why it is looked at. */
    enum Cause {
        NONE, EVENT, TIME, INTERVAL,
        /** The interval is over, and a watch that has fallen silent would have told. */
        MISSED
    }

    private record Alarm(long at, Cause cause) {}

    private final World world;
    private final Heartbeats heartbeats;
    private final Silence silence;
    final Watches watches;
    private final Set<String> woken = new HashSet<>();
    /** By group or fence, all that would have woken it, as it was when it was looked at last. */
    private final Map<String, Map<Kind, List<Object>>> seen = new HashMap<>();
    private final Map<String, Alarm> alarms = new HashMap<>();

    Wakes(World world, Heartbeats heartbeats) {
        this.world = world;
        this.heartbeats = heartbeats;
        silence = new Silence(heartbeats);
        watches = new Watches(world);
    }

    /** The watch tells of a Lease. */
    void told(Lease lease) {
        if (heartbeats.told(lease)) {
            node(lease.getMetadata().getName());
        }
    }

    /** Looks for nodes that have fallen silent by now. */
    void tick() { silence.changed().forEach(this::node); }

    private void node(String node) {
        watches.told.groups.values().stream().filter(g -> concerned(g).contains(node))
                .forEach(g -> woken.add(g.getMetadata().getName()));
    }

    /** A group's status was written, or it is gone: those that it names in its constraints, and those that name it. */
    void neighbours(ResourceGroup group) {
        var name = group.getMetadata().getName();
        woken.addAll(named(group));
        watches.told.groups.values().stream().filter(g -> named(g).contains(name))
                .forEach(g -> woken.add(g.getMetadata().getName()));
    }

    void again(String what) { woken.add(what); }

    Cause group(String group) { return cause(group, facts(group, watches.now())); }

    Cause fence(String fence) { return cause(fence, version(fence)); }

    private Cause cause(String what, Map<Kind, List<Object>> facts) {
        var before = seen.getOrDefault(what, Map.of());
        var changed = facts.keySet().stream().filter(k -> !facts.get(k).equals(before.get(k))).toList();
        if (woken.contains(what) || changed.stream().anyMatch(watches::tell)) {
            return Cause.EVENT;
        }
        var missed = !changed.isEmpty() || !watches.tell(Kind.LEASES);
        if (missed) {
            world.occurred.add(Fault.EVENT_NOT_TOLD);
        }
        var alarm = alarms.get(what);
        return alarm == null || alarm.at() > world.millis
                ? Cause.NONE
                : missed && alarm.cause() == Cause.INTERVAL ? Cause.MISSED : alarm.cause();
    }

    /** A look begins: what happens from now on wakes again. Returns what could be seen at a glance. */
    Map<Kind, List<Object>> looking(String group) {
        begin(group, facts(group, watches.now()));
        return facts(group, watches.told);
    }

    /** It was a glance: what the watches had not told by then wakes as soon as they do. */
    void glanced(String group, Map<Kind, List<Object>> facts) {
        seen.put(group, facts);
    }

    void lookingAtFence(String fence) { begin(fence, version(fence)); }

    private void begin(String what, Map<Kind, List<Object>> facts) {
        woken.remove(what);
        seen.put(what, facts);
    }

    void looked(String group, Optional<Duration> again) { set(group, again, GROUP_INTERVAL); }

    void lookedAtFence(String fence, Optional<Duration> again) { set(fence, again, FENCE_INTERVAL); }

    private void set(String what, Optional<Duration> again, Duration interval) {
        var next = again.filter(d -> d.compareTo(interval) < 0).orElse(interval);
        alarms.put(what, new Alarm(world.millis + next.toMillis(),
                again.isPresent() ? Cause.TIME : Cause.INTERVAL));
    }

    private Map<Kind, List<Object>> version(String fence) {
        var object = world.server.fences.get(fence);
        return Map.of(Kind.FENCES, object == null ? List.of() : List.of(object.getMetadata().getResourceVersion()));
    }

    private static Map<Kind, List<Object>> facts(String name, Watches.Objects known) {
        var group = known.groups.get(name);
        if (group == null) {
            return Map.of();
        }
        var nodes = concerned(group);
        var facts = new EnumMap<Kind, List<Object>>(Kind.class);
        facts.put(Kind.GROUPS, List.of(group.getMetadata().getResourceVersion()));
        facts.put(Kind.RECORDS, List.of(Optional.ofNullable(known.records.get(GroupRecords.name(name)))
                .map(Wakes::version)));
        facts.put(Kind.PODS, known.pods.stream().filter(p -> name.equals(Controllers.group(p)))
                .<Object>map(Wakes::version).toList());
        facts.put(Kind.NODES, nodes.stream()
                .<Object>map(n -> Optional.ofNullable(known.nodes.get(n)).map(Wakes::facts)).toList());
        facts.put(Kind.FENCES, known.fences.values().stream().filter(f -> nodes.contains(f.getSpec().node()))
                .<Object>map(Wakes::version).sorted().toList());
        facts.put(Kind.RELOCATIONS, known.relocations.values().stream().filter(r -> r.getSpec().group().equals(name))
                .<Object>map(r -> r.getMetadata().getUid()).sorted().toList());
        facts.put(Kind.REMEDIATIONS, List.copyOf(nodes.stream().filter(known.remediated::contains).toList()));
        return facts;
    }

    private static String version(HasMetadata object) { return object.getMetadata().getResourceVersion(); }

    private static List<Object> facts(Node node) {
        return List.of(node.getMetadata().getUid(), Optional.ofNullable(node.getMetadata().getLabels()),
                node.getStatus().getConditions().getFirst().getStatus(),
                node.getStatus().getNodeInfo().getBootID(),
                Optional.ofNullable(node.getSpec().getUnschedulable()), node.getSpec().getTaints());
    }

    private static List<String> concerned(ResourceGroup group) {
        var doubtful = Optional.ofNullable(group.getStatus()).map(s -> s.inDoubt()).orElse(List.of()).stream()
                .map(d -> d.node()).filter(Objects::nonNull);
        return Stream.concat(group.getSpec().nodes().stream(), doubtful).distinct().toList();
    }

    /** Groups that its constraints name. */
    private static List<String> named(ResourceGroup group) {
        var constraints = Optional.ofNullable(group.getSpec().constraints());
        return Stream.of(
                constraints.map(c -> c.startAfter()).orElse(List.of()).stream().map(AfterGroupSpec::group),
                constraints.map(c -> c.sameNode()).orElse(List.of()).stream().map(NeighbourSpec::group),
                constraints.map(c -> c.differentNode()).orElse(List.of()).stream().map(NeighbourSpec::group))
                .flatMap(s -> s).toList();
    }
}
