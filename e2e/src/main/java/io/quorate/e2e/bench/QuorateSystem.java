package io.quorate.e2e.bench;

import io.quorate.core.voting.LeaseTiming;
import io.quorate.e2e.realnode.RealNode;
import io.quorate.wire.Permit;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.awaitility.Awaitility;

/** The group of a {@link DatabaseCluster}, either on the node of the leading operator or on another one. */
final class QuorateSystem implements FailoverSystem {

    /** The agent rewrites a permit twice a second. */
    private static final Duration PERMIT_DELAY = Duration.ofMillis(600);

    private final DatabaseCluster cluster;
    private final LeaseTiming timing;
    private final boolean withLeader;
    private Instant lockEnd = Instant.MIN;

    /** @param hold the chart's value of {@code agent.hold} */
    QuorateSystem(DatabaseCluster cluster, Duration hold, boolean withLeader) {
        this.cluster = cluster;
        timing = LeaseTiming.of(hold);
        this.withLeader = withLeader;
    }

    @Override
    public PostgresData data() { return cluster.data(); }

    @Override
    public PostgresClient client() { return cluster.client(); }

    @Override
    public RealNode awaitHealthy() {
        cluster.awaitHealthy();
        cluster.moveGroupTo(node -> node.equals(cluster.leaderNode()) == withLeader);
        return cluster.activeNode();
    }

    /** The last permit shows when the node last got its votes, and so when their lock ends. All nodes share one uptime. */
    @Override
    public void powerOff(RealNode node) {
        node.linkDown();
        Awaitility.await().pollDelay(PERMIT_DELAY).until(() -> true);
        var permit = Permit.parse(node.shell("cat /run/quorate/" + cluster.instanceUid())).orElseThrow();
        var uptime = Duration.parse("PT" + node.shell("cut -d ' ' -f 1 /proc/uptime").strip() + "S");
        lockEnd = Instant.now().minus(uptime).plus(permit.expiresAt()).minus(timing.usableHold()).plus(timing.lock());
        node.powerOff();
    }

    @Override
    public Optional<Instant> releasedAfter(Instant failure) { return Optional.of(lockEnd).filter(failure::isBefore); }

    @Override
    public boolean isMovingSince(Instant time) { return data().firstStartAfter(time).isPresent(); }
}
