package io.quorate.core.owners;

import io.quorate.core.record.Lists;
import io.quorate.core.state.GroupState;
import io.quorate.core.state.ObservedNode;
import io.quorate.core.state.ObservedPod;
import io.quorate.core.state.Surroundings.Rival;
import io.quorate.core.step.Refusal;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Whether a node has room for the group: what its pods ask for against what is free, less what groups of a higher
 * priority will need there.
 */
public final class Capacity {

    public static final String NO_ROOM = "NoRoom";
    private static final long THOUSANDTHS = 1000;

    private Capacity() {}

    /** What the group's pods ask of a node, all together. */
    public static Map<String, Long> asked(List<ObservedPod> pods) {
        var largest = new TreeMap<String, Map<String, Long>>();
        for (var pod : pods) {
            if (pod.wanted()) {
                pod.requests().forEach((what, amount) -> largest
                        .computeIfAbsent(pod.resource(), r -> new TreeMap<>()).merge(what, amount, Math::max));
            }
        }
        var sum = new TreeMap<String, Long>();
        largest.values().forEach(one -> one.forEach((what, amount) -> sum.merge(what, amount, Long::sum)));
        return sum;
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
                        .of(Refusal.passing("Start on " + node.name(), NO_ROOM,
                                "Node " + node.name() + " has too little " + ask.getKey() + ": the group requests "
                                        + amount(ask.getValue()) + ", and the node has " + amount(free) + " free"
                                        + (ask.getValue() <= free
                                                ? ", with " + amount(kept) + " reserved for higher-priority groups ("
                                                        + rivals.stream().map(Rival::group)
                                                                .collect(Collectors.joining(", "))
                                                        + ")."
                                                : ".")));
            }
        }
        return Optional.empty();
    }

    private static String amount(long thousandths) {
        return BigDecimal.valueOf(thousandths).divide(BigDecimal.valueOf(THOUSANDTHS))
                .stripTrailingZeros().toPlainString();
    }
}
