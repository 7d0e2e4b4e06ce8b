package io.quorate.core.agents;

import io.quorate.core.voting.Member;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The latest report of each node at one moment.
 *
 * @param byNode is not copied, because it grows with the cluster. It must not change while this value is in use
 * @param leadingSince when the operator first planned a group. Unlike {@code startedAt}, this excludes its time as a standby
 */
public record LatestReports(Map<String, AgentReport> byNode, Duration now, Duration startedAt,
        Optional<Duration> leadingSince) {

    /** An agent counts as connected for this long after a sync. Its long poll lasts 20 s, and the status shows its loss within 30 s. */
    private static final Duration CONNECTED_FOR = Duration.ofSeconds(27);
    /** By then, every agent that works has synced. */
    public static final Duration SYNC_TIMEOUT = Duration.ofSeconds(30);
    /** The time that agents get to find an operator that has just started. They retry every second. */
    private static final Duration STARTUP_GRACE = Duration.ofSeconds(10);

    Optional<AgentReport> of(String node) { return Optional.ofNullable(byNode.get(node)); }

    /** A node that has lost its disk is another member, and its report says nothing about this one. */
    Optional<AgentReport> of(Member member) {
        return of(member.node()).filter(report -> report.member().equals(member));
    }

    boolean hasElapsed(Duration span, Duration since) { return now.minus(since).compareTo(span) >= 0; }

    public boolean isRecent(AgentReport report) { return !hasElapsed(CONNECTED_FOR, report.receivedAt()); }

    boolean isConnected(Member member) { return of(member).filter(this::isRecent).isPresent(); }

    /** Returns why the node's agent cannot serve groups: its error, or empty text if it is not connected. */
    public Optional<String> unavailability(String node) {
        var error = of(node).filter(this::isRecent).map(AgentReport::error);
        return error.isEmpty() ? Optional.of("") : error.filter(text -> !text.isEmpty());
    }

    /** Returns whether some agents may not have found this leader yet. */
    public boolean isNewLeader() {
        return leadingSince.filter(since -> hasElapsed(SYNC_TIMEOUT, since)).isEmpty();
    }

    public Optional<Duration> remainingStartupGrace() {
        return Optional.of(startedAt.plus(STARTUP_GRACE).minus(now)).filter(Duration::isPositive);
    }

    public long highestEpoch(String uid, Set<String> nodes) {
        return nodes.stream().mapToLong(n -> of(n).flatMap(r -> r.group(uid)).map(AgentReport.Group::epoch).orElse(0L))
                .max().orElse(0);
    }
}
