package io.quorate.record;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.record.Allocation;
import io.quorate.core.record.Avoidance;
import io.quorate.core.record.Claim;
import io.quorate.core.record.Decision;
import io.quorate.core.record.Evidence;
import io.quorate.core.record.Failures;
import io.quorate.core.record.GroupRecord;
import io.quorate.core.record.Instance;
import io.quorate.core.record.Machine;
import io.quorate.core.record.NodeRecord;
import io.quorate.core.record.Workload;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A ConfigMap holds 1 MiB: what the API takes for a group fits in, with the longest names and texts there are. */
class RecordSizeTest {

    private static final int MOST = 1 << 20;
    private static final Instant TIME = Instant.parse("2026-11-23T12:00:00.123456789Z");
    private static final Optional<Instant> SOME = Optional.of(TIME);
    private static final Machine MACHINE = new Machine(name(0, 36), name(0, 36), name(0, 36), name(0, 253),
            name(0, 36));
    private static final int OWNERS = 32;
    private static final int RESOURCES = 16;
    /** What a kubelet can make of a container that fails for a day: it waits 5 minutes before each restart. */
    private static final int A_DAYS_FAILURES = 300;

    @Test
    void the_record_of_the_largest_group() {
        var resources = of(RESOURCES, i -> name(i, 63));
        var owners = of(OWNERS, i -> name(i, 240));
        // What runs, and what has stopped before and whose object is still there.
        var instances = of(2 * RESOURCES, i -> new Instance(resources.get(i / 2), name(i, 36), name(i, 253),
                owners.getFirst(), MACHINE, 7, Instance.State.STOPPED, TIME, SOME, 300, SOME,
                Optional.of(MACHINE.bootId()),
                Optional.of(new Evidence(Evidence.Kind.NodeFenced, name(i, 253), TIME))));
        var record = new GroupRecord(7, owners,
                Optional.of(new Claim(7, owners.getFirst(), MACHINE, Claim.State.HELD, TIME, "ApplicationFailures")),
                TIME, instances,
                resources.stream().collect(Collectors.toMap(r -> r, r -> new Workload.Valid("StatefulSet", r))),
                of(RESOURCES, i -> new Failures(resources.get(i), owners.get(i),
                        Collections.nCopies(A_DAYS_FAILURES, TIME))),
                of(OWNERS, i -> new Avoidance(owners.get(i), TIME, "Unschedulable: " + name(i, 1024))),
                Collections.nCopies(GroupRecord.HISTORY, new Decision(7, TIME, Decision.Action.Failover,
                        owners.getFirst(), owners.getLast(), "ApplicationFailures", "OutOfService",
                        new Decision.Times(SOME, SOME, SOME, SOME))),
                Optional.empty(), Map.of());

        assertThat(size(GroupFormat.write(name(0, 63), MACHINE.nodeUid(), record))).isLessThan(MOST);
    }

    /** As many pods as the largest offers have on a node, each a group's of its own that keeps 16 others away. */
    @Test
    void the_record_of_a_node_full_of_groups() {
        var keys = of(2000, i -> name(i, 63) + "/" + name(i, 63));
        var allocations = of(250, i -> new Allocation(keys.get(i), name(i, 36), 7,
                Map.of("cpu", 1500L, "memory", 1_000_000_000_000L, "ephemeral-storage", 1_000_000_000_000L),
                keys.subList(i, i + 16)));
        var record = new NodeRecord(name(0, 240), MACHINE.nodeUid(), NodeRecord.Recovery.UP, MACHINE.bootId(), "", "",
                TIME, Collections.nCopies(8, TIME), keys, allocations);

        assertThat(size(NodeFormat.write(record))).isLessThan(MOST);
    }

    private static <T> List<T> of(int number, IntFunction<T> one) {
        return IntStream.range(0, number).mapToObj(one).toList();
    }

    private static String name(int number, int length) {
        return "%04d".formatted(number) + "x".repeat(length - 4);
    }

    private static int size(Map<String, String> data) {
        return data.values().stream().mapToInt(String::length).sum();
    }
}
