package io.quorate.agents;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.voting.LeaseTiming;
import io.quorate.core.voting.Member;
import io.quorate.core.voting.VotingConfig;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The UDP port is blocked while a group runs on the first of three nodes, whose lease lasts a few more seconds. */
class PeerConnectivityTest {

    private static final String GROUP = "group-uid";
    private static final List<Member> NODES = List.of(new Member("w1", 1), new Member("w2", 2), new Member("w3", 3));

    private Duration now = Duration.ofMinutes(1);
    private long epoch = 1;
    private final PeerConnectivity connectivity = new PeerConnectivity(() -> now);

    private void sync(int node) { connectivity.recordSync(NODES.get(node - 1)); }

    /** The active node reports whether a majority responds to it. */
    private boolean report(boolean reachesMajority) {
        return report(true, true, reachesMajority);
    }

    private boolean report(boolean leaseHeld, boolean heldBefore, boolean reachesMajority) {
        sync(1);
        return connectivity.trackPartition(GROUP, new VotingConfig(epoch, NODES, LeaseTiming.of(Duration.ofSeconds(8))),
                leaseHeld, heldBefore,
                reachesMajority);
    }

    private void advance(Duration time) { now = now.plus(time); }

    private boolean votesEnabled() { return connectivity.areVotesEnabled(GROUP, epoch); }

    /** Another voter syncs, and one round later the active node still reaches no majority. */
    private void partition() {
        assertThat(report(false)).as("all voters must sync at once").isTrue();
        sync(2);
        assertThat(report(false)).isFalse();
        advance(Duration.ofSeconds(1));
        report(false);
    }

    @Test
    void votes_are_withdrawn_when_a_majority_syncs_during_the_partition() {
        partition();

        assertThat(votesEnabled()).isFalse();
    }

    /** A short lease can expire before the active node notices the partition. */
    @Test
    void votes_are_withdrawn_even_if_the_lease_expires_first() {
        assertThat(report(false, true, true)).isTrue();
        sync(2);
        report(false, false, false);
        advance(Duration.ofSeconds(1));
        report(false, false, false);

        assertThat(votesEnabled()).isFalse();
    }

    @Test
    void votes_stay_enabled_if_the_voters_synced_only_before_the_partition() {
        sync(2);
        sync(3);
        advance(Duration.ofMillis(1));
        report(false);
        advance(Duration.ofSeconds(1));
        report(false);
        advance(Duration.ofSeconds(1));
        report(false);

        assertThat(votesEnabled()).isTrue();
    }

    @Test
    void votes_stay_enabled_if_the_voters_have_just_returned() {
        report(false);
        advance(Duration.ofSeconds(15));
        sync(2);
        report(false, false, false);
        assertThat(votesEnabled()).as("the active node has not had a full round yet").isTrue();

        report(true);
        advance(Duration.ofSeconds(1));
        report(false);
        assertThat(votesEnabled()).isTrue();
    }

    /** The backoff doubles with each withdrawal, but is reset after a long healthy period. */
    @Test
    void backoff_does_not_grow_with_weekly_partitions() {
        for (int week = 0; week < 20; week++) {
            partition();
            assertThat(connectivity.isBackoffOver(GROUP)).isFalse();
            advance(Duration.ofMinutes(1));
            assertThat(connectivity.isBackoffOver(GROUP)).isTrue();
            advance(Duration.ofDays(7));
            epoch++;
        }
    }

    @Test
    void only_voters_of_a_group_with_a_suspected_partition_sync_every_second() {
        var defaultTimeout = Duration.ofSeconds(20);
        report(false);

        assertThat(connectivity.pollTimeout("w2", defaultTimeout)).isEqualTo(Duration.ofSeconds(1));
        assertThat(connectivity.pollTimeout("w4", defaultTimeout)).isEqualTo(defaultTimeout);

        advance(Duration.ofMinutes(1));
        assertThat(connectivity.pollTimeout("w2", defaultTimeout)).as("the suspicion has timed out")
                .isEqualTo(defaultTimeout);
    }
}
