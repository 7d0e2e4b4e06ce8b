package io.quorate.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.PlainRules.OwnerIs;
import io.quorate.core.SmallWorld.InstanceIs;
import io.quorate.core.SmallWorld.Means;
import io.quorate.core.SmallWorld.Spot;
import io.quorate.core.SmallWorld.Start;
import io.quorate.core.record.GroupRecord;
import io.quorate.core.record.NodeRecord;
import io.quorate.core.report.ConditionType;
import io.quorate.core.report.Report;
import io.quorate.core.spec.QuorumPolicy;
import io.quorate.core.state.GroupState;
import io.quorate.core.step.Step;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * One failover from its first write to its last, as a text to read before the code. {@code -Dcorpus.write=true} rewrites
 * it.
 */
class FailoverStoryTest {

    private static final Path STORY = Path.of("../docs/failover.txt");
    private static final String BEGINNING = """
            One failover, from the first write to the last: what Quorate observes, what it writes, and why.
            FailoverStoryTest runs this failover and compares the result with this file.

            The group shop/db lists the nodes n1, n2 and n3. Its pod p1 runs on n1, under epoch 2. Then n1 dies.
            """;

    private final StringBuilder text = new StringBuilder(BEGINNING);
    private final SmallWorld world = new SmallWorld(new Start(List.of(new Spot(OwnerIs.DOWN, InstanceIs.RUNNING, true),
            new Spot(OwnerIs.UP, InstanceIs.NONE, false), new Spot(OwnerIs.UP, InstanceIs.NONE, false)), 0, true,
            QuorumPolicy.MAJORITY, Means.METHOD));
    /** The epoch in the group's status. */
    private long shown = SmallWorld.EPOCH;
    private int writes;

    @Test
    void a_node_falls_silent_and_its_group_starts_on_the_next_owner() throws IOException {
        wasUp("n1");
        var seen = "";
        var told = "";
        for (var state = state();; state = state()) {
            var plan = Planner.plan(state);
            seen = tellNews("observed", seen, seen(state));
            plan.steps().forEach(this::take);
            if (plan.steps().isEmpty()) {
                told = tellNews("status", told, told(plan.report()));
            }
            world.others();
            if (plan.steps().isEmpty() && state().equals(state)) {
                break;
            }
        }

        if (Boolean.getBoolean("corpus.write")) {
            Files.writeString(STORY, text);
        }
        assertThat(text.toString()).isEqualTo(Files.readString(STORY));
    }

    private GroupState state() {
        var s = world.state();
        return new GroupState(s.now(), s.downAfter(), s.declared(), shown, s.recorded(), s.nodes(), s.pods(),
                s.workloads(), s.surroundings());
    }

    /** Nobody has noted its loss yet. */
    private void wasUp(String node) {
        var record = world.state().node(node).record().orElseThrow();
        world.act(new Step.WriteNodeRecord(new NodeRecord(node, record.nodeUid(), NodeRecord.Recovery.UP,
                record.bootId(), "", "", record.since(), List.of(), record.groups(), record.allocations()), ""));
    }

    private String tellNews(String what, String before, String now) {
        if (!now.equals(before)) {
            text.append("\n%s: %s%n".formatted(what, now));
        }
        return now;
    }

    private void take(Step step) {
        text.append("%4d. %-66s %s%n".formatted(++writes, written(step), step.reason()));
        if (step instanceof Step.ShowEpoch(var epoch, var _)) {
            shown = epoch;
        } else {
            world.act(step);
        }
    }

    private static String written(Step step) {
        return switch (step) {
            case Step.WriteRecord(var next, var _, var _) -> "group record: " + group(next);
            case Step.WriteNodeRecord(var next, var _) -> "record of " + next.node() + ": " + node(next);
            case Step.HoldPod(var pod, var _) -> pod.name() + ": finalizer added";
            case Step.OpenGate(var pod, var node, var _, var _) ->
                pod.name() + ": scheduling gate removed, for " + node;
            case Step.StampPod(var pod, var epoch, var _) -> pod.name() + ": runs under epoch " + epoch;
            case Step.DeletePod(var pod, var _) -> pod.name() + ": deleted";
            case Step.ForceDeletePod(var pod, var _) -> pod.name() + ": deleted with grace period 0";
            case Step.LetPodGo(var pod, var _) -> pod.name() + ": finalizer removed";
            case Step.FailPod(var pod, var _) -> pod.name() + ": has failed";
            case Step.WakeWorkload(var workload, var _) -> workload.name() + ": tries again";
            case Step.AskFence(var node, var _, var _, var _, var _) -> "a NodeFence for " + node;
            case Step.ShowEpoch(var epoch, var _) -> "status of the group: epoch " + epoch;
            case Step.AskSeal(var licence, var _) -> "agents: epoch " + licence.epoch() + " is to be sealed";
            case Step.LetRecordGo(var _) -> "group record: finalizer removed";
        };
    }

    private static String group(GroupRecord record) {
        return record.claim().map(c -> c.node() + " " + lower(c.state()) + ", epoch " + c.epoch()).orElse("no claim")
                + record.instances().stream().map(i -> "; " + i.podUid() + " " + lower(i.state()))
                        .collect(Collectors.joining());
    }

    private static String node(NodeRecord record) {
        return lower(record.recovery()) + (record.fencedBoot().isEmpty() ? "" : ", fenced in " + record.fencedBoot())
                + record.allocations().stream().map(a -> ", capacity for epoch " + a.epoch())
                        .collect(Collectors.joining());
    }

    private static String seen(GroupState state) {
        var nodes = state.nodes().values().stream().map(n -> n.name() + " (" + n.standing(state.grace()).words() + ")");
        var pods = state.pods().stream().map(p -> p.name() + (p.gate()
                ? " waits at the gate"
                : " on "
                        + p.node().orElse("no node"))
                + (p.deleted() ? ", deleted" : p.ready() ? ", ready" : ""));
        return nodes.collect(Collectors.joining(", ")) + "; " + pods.collect(Collectors.joining("; "));
    }

    private static String told(Report report) {
        var ready = report.condition(ConditionType.Ready);
        return "Ready=" + ready.answer() + " " + ready.reason() + ", " + ready.message();
    }

    private static String lower(Enum<?> constant) { return constant.name().toLowerCase(Locale.ROOT); }
}
