package io.quorate.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.voting.LeaseHolder;
import io.quorate.core.voting.LeaseTiming;
import io.quorate.core.voting.Member;
import io.quorate.core.voting.VotingConfig;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests the permits that follow from an assignment for epoch 7. */
class AssignmentTest {

    private static final String BOOT = "boot-1";
    private static final Duration SOON = Duration.ofSeconds(50);
    private static final Permit LEASED = permit(7, SOON);
    private static final Duration NOW = Duration.ofSeconds(40);

    private static Permit permit(long epoch, Duration expiresAt) {
        return new Permit("uid", epoch, BOOT, expiresAt, false);
    }

    private static VotingConfig config(long epoch) {
        return new VotingConfig(epoch, List.of(new Member("w1", 1), new Member("w2", 2), new Member("w3", 3)),
                LeaseTiming.of(Duration.ofSeconds(8)));
    }

    private static Assignment assignment(boolean usesVotes, long epochToSeal, String... pods) {
        return new Assignment("uid", "shop/orders-db", "key", Map.of(), 7,
                Optional.of(config(7)).filter(_ -> usesVotes),
                false, epochToSeal, Map.of(), Set.of(pods));
    }

    /** The voters assume that nothing runs under a released epoch. */
    @Test
    void assignment_of_a_released_epoch_reports_the_next_epoch() {
        var released = Optional.of(LeaseHolder.restore(config(7), true));

        assertThat(assignment(true, 0).latestEpoch(released, 5)).isEqualTo(8);
        assertThat(assignment(false, 0).latestEpoch(released, 5)).isEqualTo(7);
        assertThat(assignment(true, 0).latestEpoch(Optional.of(LeaseHolder.of(config(7))), 9)).isEqualTo(9);
    }

    @Test
    void permit_is_extended_with_the_lease() {
        var later = permit(7, SOON.plusSeconds(1));

        assertThat(assignment(true, 0, "db-0").nextPermit("db-0", LEASED, Optional.of(later), NOW)).contains(later);
    }

    @Test
    void pod_keeps_its_permit_without_newer_information() {
        assertThat(assignment(true, 0, "db-0").nextPermit("db-0", LEASED, Optional.empty(), NOW)).isEmpty();
        assertThat(assignment(true, 0, "db-0").nextPermit("db-0", permit(8, SOON), Optional.of(LEASED), NOW))
                .as("a stale assignment")
                .isEmpty();
    }

    /** A group that ran without votes must not be interrupted while it waits for its first lease. */
    @Test
    void pod_that_ran_without_votes_keeps_running_until_the_first_lease() {
        assertThat(assignment(true, 0, "db-0").nextPermit("db-0", permit(6, Permit.UNLIMITED),
                Optional.of(permit(7, Duration.ZERO)),
                NOW))
                .isEmpty();
    }

    @Test
    void permit_is_revoked_when_the_pod_is_superseded_or_its_epoch_is_sealed() {
        assertThat(assignment(true, 0, "db-1").nextPermit("db-0", permit(6, SOON), Optional.of(LEASED), NOW))
                .hasValueSatisfying(p -> assertThat(p.revoked()).isTrue());
        assertThat(assignment(false, 7).nextPermit("db-0", LEASED, Optional.empty(), NOW))
                .as("the epoch is being sealed")
                .hasValueSatisfying(p -> assertThat(p.revoked()).isTrue());
        assertThat(assignment(true, 0, "db-0").nextPermit("db-0", LEASED.asRevoked(), Optional.of(LEASED), NOW))
                .isEmpty();
    }

    /** Once the node requests votes for the new epoch, the voters keep their permanent lock only for a limited time. */
    @Test
    void permanent_permit_of_an_earlier_epoch_gets_an_expiry() {
        var permanent = permit(6, Permit.PERMANENT);
        var noLease = Optional.of(permit(7, Duration.ZERO));

        var next = assignment(true, 0, "db-0").nextPermit("db-0", permanent, noLease, NOW);

        assertThat(next).contains(permit(6, NOW.plusSeconds(25)));
        assertThat(assignment(true, 0, "db-0").nextPermit("db-0", next.get(), noLease, NOW.plusSeconds(1)))
                .as("the grace period is not extended")
                .isEmpty();
        assertThat(assignment(true, 0, "db-0").nextPermit("db-0", permanent, Optional.of(LEASED), NOW))
                .contains(LEASED);
        assertThat(assignment(true, 0, "db-0").nextPermit("db-0", permit(7, Permit.PERMANENT), noLease, NOW)).isEmpty();
    }

    /** The pod is terminating, and its replacement may already be running. */
    @Test
    void unlisted_pod_gets_no_unlimited_permit() {
        var withdrawn = new Assignment("uid", "shop/orders-db", "key", Map.of(), 7, Optional.empty(), true, 0, Map.of(),
                Set.of("db-1"));
        var unlimited = withdrawn.permit(BOOT, Optional.empty(), false);

        assertThat(withdrawn.nextPermit("db-1", LEASED, unlimited, NOW)).isEqualTo(unlimited).isPresent();
        assertThat(withdrawn.nextPermit("db-0", LEASED, unlimited, NOW)).isEmpty();
    }

    @Test
    void lease_of_another_epoch_yields_no_permit() {
        assertThat(assignment(true, 0, "db-0").permit(BOOT, Optional.of(LeaseHolder.of(config(6))), false)).isEmpty();
        assertThat(assignment(true, 0, "db-0").permit(BOOT, Optional.of(LeaseHolder.of(config(7))), false))
                .contains(permit(7, Duration.ZERO));
        assertThat(assignment(false, 0).permit(BOOT, Optional.empty(), false))
                .as("the group is assigned to another node").isEmpty();
    }

    @Test
    void permit_ends_early_enough_for_drifting_clocks() {
        var holder = LeaseHolder.of(config(7)).recordRequest(1, NOW).recordResponse(1, new Member("w1", 1), true, 7)
                .recordResponse(1, new Member("w2", 2), true, 7);

        assertThat(assignment(true, 0, "db-0").permit(BOOT, Optional.of(holder), false))
                .contains(permit(7, NOW.plusMillis(7544)));
    }

    @Test
    void pair_keys_are_stored_and_outlast_an_operator_that_sends_none() {
        var listed = new Member("w2", 2);
        var unlisted = new Member("w3", 3);
        var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 7412);
        var known = new Assignment("uid", "shop/db", "key", Map.of(listed, address, unlisted, address), 7,
                Optional.empty(), false, 0,
                Map.of(), Set.of(), Map.of(listed, new PairKey("a", true), unlisted, new PairKey("b", true)));
        var fromOldOperator = new Assignment("uid", "shop/db", "key", Map.of(listed, address), 7, Optional.empty(),
                false, 0, Map.of(),
                Set.of());

        assertThat(AssignmentJson.read(AssignmentJson.write(known))).isEqualTo(known);
        assertThat(known.updatedBy(fromOldOperator).pairKeys()).containsOnly(Map.entry(listed, new PairKey("a", false)),
                Map.entry(unlisted, new PairKey("b", true)));
        assertThat(fromOldOperator.updatedBy(known)).isEqualTo(known);
    }
}
