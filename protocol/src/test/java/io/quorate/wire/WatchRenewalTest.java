package io.quorate.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.voting.LeaseHolder;
import io.quorate.core.voting.LeaseTiming;
import io.quorate.core.voting.Member;
import io.quorate.core.voting.VotingConfig;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class WatchRenewalTest {

    private static final String POD = "db-0";
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Duration NOW = Duration.ofSeconds(100);
    private static final LeaseTiming PLAIN = LeaseTiming.of(LeaseTiming.DEFAULT_HOLD);
    private static final LeaseTiming WATCHED = PLAIN.withWatchdog(TIMEOUT);
    private static final List<Member> VOTERS = List.of(new Member("n1", 1), new Member("n2", 2), new Member("n3", 3));
    private static final Watch RUNNING = new Watch(new Permit("uid", 7, "boot", NOW.plusSeconds(1), false), TIMEOUT,
            false);

    private static Optional<LeaseHolder> holder(long epoch, LeaseTiming timing) {
        var holder = LeaseHolder.of(new VotingConfig(epoch, VOTERS, timing)).recordRequest(1, NOW);
        return Optional
                .of(holder.recordResponse(1, VOTERS.get(0), true, epoch).recordResponse(1, VOTERS.get(1), true, epoch));
    }

    private static Assignment assignment(long epoch, Optional<LeaseTiming> timing, boolean withdrawn, String... pods) {
        return new Assignment("uid", "shop/db", "key", Map.of(), epoch,
                timing.map(t -> new VotingConfig(epoch, VOTERS, t)), withdrawn, 0,
                Map.of(), Set.of(pods));
    }

    private static WatchRenewal active(long epoch, LeaseTiming timing, String... pods) {
        return renewal(assignment(epoch, Optional.of(timing), false, pods), holder(epoch, timing));
    }

    private static WatchRenewal renewal(Assignment assignment, Optional<LeaseHolder> holder) {
        return new WatchRenewal(assignment, holder, false, "boot", NOW);
    }

    private static Watch renewed(long epoch, Duration timeout) {
        return new Watch(new Permit("uid", epoch, "boot", NOW.plus(PLAIN.usableHold()), false), timeout, false);
    }

    @Test
    void a_watch_lasts_as_long_as_the_pods_permit() {
        assertThat(active(7, WATCHED, POD).first(POD)).contains(renewed(7, TIMEOUT));
        assertThat(active(7, WATCHED, POD).next(POD, RUNNING, false)).contains(renewed(7, TIMEOUT));
    }

    @Test
    void a_config_without_a_watchdog_gives_no_watch() {
        assertThat(active(7, PLAIN, POD).first(POD)).isEmpty();
    }

    @Test
    void an_operator_that_repeats_the_config_without_the_watchdog_does_not_end_the_watch() {
        var renewal = renewal(assignment(7, Optional.of(PLAIN), false, POD), holder(7, WATCHED));

        assertThat(renewal.next(POD, RUNNING, false)).contains(renewed(7, TIMEOUT));
    }

    @Test
    void a_new_epoch_changes_the_watch_only_once_it_has_a_lease() {
        var longer = PLAIN.withWatchdog(Duration.ofSeconds(8));
        var withoutVotes = renewal(assignment(8, Optional.of(PLAIN), false, POD),
                Optional.of(LeaseHolder.of(new VotingConfig(8, VOTERS, PLAIN))));

        assertThat(withoutVotes.next(POD, RUNNING, false)).contains(RUNNING);
        assertThat(active(8, PLAIN, POD).next(POD, RUNNING, false)).isEmpty();
        assertThat(active(8, longer, POD).next(POD, RUNNING, false)).contains(renewed(8, Duration.ofSeconds(8)));
    }

    @Test
    void a_watch_ends_once_no_seal_can_count() {
        var withdrawn = renewal(assignment(7, Optional.empty(), true, POD), holder(7, WATCHED));
        var permanent = new WatchRenewal(assignment(7, Optional.of(WATCHED), false, POD), holder(7, WATCHED), true,
                "boot", NOW);

        assertThat(List.of(withdrawn, permanent)).allSatisfy(renewal -> {
            assertThat(renewal.next(POD, RUNNING, false)).isEmpty();
            assertThat(renewal.first(POD)).isEmpty();
        });
    }

    @Test
    void a_withdrawal_of_a_later_epoch_does_not_end_the_watch_of_a_pod_that_was_left_behind() {
        var movedOn = renewal(assignment(8, Optional.empty(), true), holder(7, WATCHED));

        assertThat(movedOn.next(POD, RUNNING, false)).contains(new Watch(RUNNING.permit().asRevoked(), TIMEOUT, true));
    }

    @Test
    void an_assignment_that_does_not_list_the_pod_yet_does_not_end_its_watch() {
        assertThat(active(7, WATCHED, "other").next(POD, RUNNING, false)).contains(renewed(7, TIMEOUT));
    }

    @Test
    void a_pod_has_stopped_once_the_operator_says_so_or_the_claim_has_ended() {
        var named = renewal(assignment(7, Optional.of(WATCHED), false, POD).withStoppedPods(Set.of(POD)),
                holder(7, WATCHED));
        var claimEnded = renewal(assignment(7, Optional.empty(), false), holder(7, WATCHED));

        assertThat(named.first(POD).map(Watch::stopped)).contains(true);
        assertThat(named.next(POD, RUNNING, false).map(Watch::stopped)).contains(true);
        assertThat(claimEnded.next(POD, RUNNING, false).map(Watch::stopped)).contains(true);
    }

    @Test
    void an_unmounted_watch_stays_until_the_operator_has_taken_note() {
        var listed = renewal(assignment(7, Optional.of(WATCHED), false, POD).withStoppedPods(Set.of(POD)),
                holder(7, WATCHED));

        assertThat(listed.next(POD, RUNNING.asStopped(), true).map(Watch::stopped)).contains(true);
        assertThat(active(7, WATCHED, "other").next(POD, RUNNING.asStopped(), true)).isEmpty();
    }

    @Test
    void a_pod_stays_stopped_unless_it_is_assigned_again() {
        assertThat(active(7, WATCHED, "other").next(POD, RUNNING.asStopped(), false).map(Watch::stopped))
                .contains(true);
        assertThat(active(7, WATCHED, POD).next(POD, RUNNING.asStopped(), true)).contains(renewed(7, TIMEOUT));
    }
}
