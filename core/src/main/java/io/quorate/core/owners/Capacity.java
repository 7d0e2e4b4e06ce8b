package io.quorate.core.owners;

import io.quorate.core.reason.Reason;
import io.quorate.core.record.Allocation;
import io.quorate.core.record.Lists;
import io.quorate.core.record.NodeRecord;
import io.quorate.core.state.GroupState;
import io.quorate.core.state.ObservedNode;
import io.quorate.core.state.ObservedPod;
import io.quorate.core.state.Surroundings.Rival;
import io.quorate.core.step.Refusal;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Whether a node has room for the group: what its pods ask for against what is free, less what groups of a higher
 * priority will need there.
 */
public final class Capacity {

    private static final long THOUSANDTHS = 1000;
    private static final Pattern BYTES = Pattern.compile("memory|ephemeral-storage|hugepages-.*");
    private static final List<String> SUFFIXES = List.of("", "Ki", "Mi", "Gi", "Ti", "Pi");

    private Capacity() {}

    /** What the group's pods ask of a node, all together. */
    public static Map<String, Long> asked(List<ObservedPod> pods) {
        return sum(byResource(pods));
    }

    /** Returns what the group would request of another node, where its pods are created from the current templates. */
    public static Map<String, Long> askedNext(GroupState state) {
        var pods = byResource(state.pods());
        pods.putAll(state.surroundings().nextPods().requests());
        var total = sum(pods);
        if (!pods.isEmpty()) {
            total.put(Allocation.PODS, pods.size() * THOUSANDTHS);
        }
        return total;
    }

    /**
     * Returns a resource of which the next node has too little if all groups of the active node that list it move there. They
     * fail over at the same time, and each one counts on the same free capacity.
     */
    public static Optional<String> contested(GroupState state, ObservedNode active, ObservedNode next) {
        if (next.room().free().isEmpty()) {
            return Optional.empty();
        }

        for (var ask : askedNext(state).entrySet()) {
            long total = ask.getValue();
            for (var other : active.record().map(NodeRecord::allocations).orElse(List.of())) {
                if (!other.groupUid().equals(state.declared().uid())
                        && next.room().listedBy().contains(other.group())) {
                    total += other.demand(ask.getKey());
                }
            }
            if (total > next.room().free().getOrDefault(ask.getKey(), Long.MAX_VALUE)) {
                return Optional.of(ask.getKey());
            }
        }
        return Optional.empty();
    }

    private static Map<String, Map<String, Long>> byResource(List<ObservedPod> pods) {
        var largest = new TreeMap<String, Map<String, Long>>();
        for (var pod : pods) {
            if (pod.wanted()) {
                largest.merge(pod.resource(), pod.requests(), Capacity::larger);
            }
        }
        return largest;
    }

    private static Map<String, Long> larger(Map<String, Long> one, Map<String, Long> other) {
        var larger = new TreeMap<>(one);
        other.forEach((what, amount) -> larger.merge(what, amount, Math::max));
        return larger;
    }

    /** Names a resource so that it can follow "too little". */
    public static String describe(String resource) {
        return resource.equals(Allocation.PODS) ? "capacity for pods" : resource;
    }

    private static Map<String, Long> sum(Map<String, Map<String, Long>> largest) {
        var sum = new TreeMap<String, Long>();
        largest.values().forEach(one -> one.forEach((what, amount) -> sum.merge(what, amount, Long::sum)));
        return sum;
    }

    public static boolean fits(GroupState state, ObservedNode node) {
        return bar(state, node, askedNext(state)).isEmpty();
    }

    /** Why the node has too little for what is {@link #asked}. */
    static Optional<Refusal> bar(GroupState state, ObservedNode node, Map<String, Long> asked) {
        for (var ask : asked.entrySet()) {
            var free = node.room().free().get(ask.getKey());
            if (free == null) {
                continue;
            }
            var rivals = Lists.filter(state.surroundings().rivals(), r -> r.node().equals(node.name()));
            var kept = 0L;
            for (var rival : rivals) {
                kept += rival.requests().getOrDefault(ask.getKey(), 0L);
            }
            if (ask.getValue() > free - kept) {
                return Optional
                        .of(Refusal.passing("Start on " + node.name(), Reason.NoRoom,
                                "Node " + node.name() + " has too little " + describe(ask.getKey())
                                        + ": the group requests "
                                        + amount(ask.getKey(), ask.getValue(), RoundingMode.UP) + ", and the node has "
                                        + amount(ask.getKey(), free, RoundingMode.DOWN) + " free"
                                        + (ask.getValue() <= free
                                                ? ", with " + amount(ask.getKey(), kept, RoundingMode.UP)
                                                        + " reserved for higher-priority groups ("
                                                        + rivals.stream().map(Rival::group)
                                                                .collect(Collectors.joining(", "))
                                                        + ")."
                                                : ".")));
            }
        }
        return Optional.empty();
    }

    /** Formats an amount as in a manifest: bytes with a binary suffix, and other resources as a plain number. */
    private static String amount(String resource, long thousandths, RoundingMode rounding) {
        var units = BigDecimal.valueOf(thousandths).divide(BigDecimal.valueOf(THOUSANDTHS));
        var power = BYTES.matcher(resource).matches() ? Math.max(0, units.toBigInteger().bitLength() - 1) / 10 : 0;
        return power == 0
                ? units.stripTrailingZeros().toPlainString()
                : units.divide(BigDecimal.TWO.pow(10 * power), 1, rounding).stripTrailingZeros().toPlainString()
                        + SUFFIXES.get(power);
    }
}
