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

/** What a pod may do on a node that was told of its group under epoch 7. */
class AssignmentTest {

    private static final String BOOT = "boot-1";
    private static final Duration SOON = Duration.ofSeconds(50);
    private static final Permit BY_VOTES = permit(7, SOON);
    private static final Duration NOW = Duration.ofSeconds(40);

    private static Permit permit(long epoch, Duration until) { return new Permit("uid", epoch, BOOT, until, false); }

    private static VotingConfig licence(long epoch) {
        return new VotingConfig(epoch, List.of(new Member("w1", 1), new Member("w2", 2), new Member("w3", 3)),
                LeaseTiming.of(Duration.ofSeconds(8)));
    }

    private static Assignment told(boolean byVotes, long sealed, String... pods) {
        return new Assignment("uid", "shop/orders-db", "key", Map.of(), 7, Optional.of(licence(7)).filter(_ -> byVotes),
                false, sealed, Map.of(), Set.of(pods));
    }

    /** The others have heard that nothing runs under it any more. */
    @Test
    void what_is_to_run_under_an_epoch_that_is_over_needs_a_later_one() {
        var over = Optional.of(LeaseHolder.restore(licence(7), true));

        assertThat(told(true, 0).latestEpoch(over, 5)).isEqualTo(8);
        assertThat(told(false, 0).latestEpoch(over, 5)).isEqualTo(7);
        assertThat(told(true, 0).latestEpoch(Optional.of(LeaseHolder.of(licence(7))), 9)).isEqualTo(9);
    }

    @Test
    void a_pod_may_run_for_as_long_as_its_node_has_votes() {
        var later = permit(7, SOON.plusSeconds(1));

        assertThat(told(true, 0, "db-0").nextPermit("db-0", BY_VOTES, Optional.of(later), NOW)).contains(later);
    }

    @Test
    void a_pod_of_which_nothing_new_is_known_keeps_its_permit() {
        assertThat(told(true, 0, "db-0").nextPermit("db-0", BY_VOTES, Optional.empty(), NOW)).isEmpty();
        assertThat(told(true, 0, "db-0").nextPermit("db-0", permit(8, SOON), Optional.of(BY_VOTES), NOW)).as("told late")
                .isEmpty();
    }

    /** What runs without votes is to get used to them. */
    @Test
    void a_pod_that_ran_before_its_node_has_votes_runs_on() {
        assertThat(told(true, 0, "db-0").nextPermit("db-0", permit(6, Permit.UNLIMITED), Optional.of(permit(7, Duration.ZERO)),
                NOW))
                .isEmpty();
    }

    @Test
    void a_pod_never_runs_again_once_its_group_is_elsewhere() {
        assertThat(told(true, 0, "db-1").nextPermit("db-0", permit(6, SOON), Optional.of(BY_VOTES), NOW))
                .hasValueSatisfying(p -> assertThat(p.revoked()).isTrue());
        assertThat(told(false, 7).nextPermit("db-0", BY_VOTES, Optional.empty(), NOW)).as("the others have promised that")
                .hasValueSatisfying(p -> assertThat(p.revoked()).isTrue());
        assertThat(told(true, 0, "db-0").nextPermit("db-0", BY_VOTES.asRevoked(), Optional.of(BY_VOTES), NOW)).isEmpty();
    }

    /** Its node asks for votes on this epoch, and then the others keep the last promise only for a while. */
    @Test
    void a_pod_that_ran_for_good_under_an_earlier_epoch_does_so_no_more() {
        var forGood = permit(6, Permit.PERMANENT);
        var none = Optional.of(permit(7, Duration.ZERO));

        var next = told(true, 0, "db-0").nextPermit("db-0", forGood, none, NOW);

        assertThat(next).contains(permit(6, NOW.plusSeconds(29)));
        assertThat(told(true, 0, "db-0").nextPermit("db-0", next.get(), none, NOW.plusSeconds(1))).as("nor any longer")
                .isEmpty();
        assertThat(told(true, 0, "db-0").nextPermit("db-0", forGood, Optional.of(BY_VOTES), NOW)).contains(BY_VOTES);
        assertThat(told(true, 0, "db-0").nextPermit("db-0", permit(7, Permit.PERMANENT), none, NOW)).isEmpty();
    }

    /** It stops, and another may run in its place already. */
    @Test
    void a_pod_that_is_not_named_any_more_does_not_get_a_permit_for_ever() {
        var withdrawn = new Assignment("uid", "shop/orders-db", "key", Map.of(), 7, Optional.empty(), true, 0, Map.of(),
                Set.of("db-1"));
        var always = withdrawn.permit(BOOT, Optional.empty(), false);

        assertThat(withdrawn.nextPermit("db-1", BY_VOTES, always, NOW)).isEqualTo(always).isPresent();
        assertThat(withdrawn.nextPermit("db-0", BY_VOTES, always, NOW)).isEmpty();
    }

    @Test
    void votes_for_another_epoch_permit_nothing() {
        assertThat(told(true, 0, "db-0").permit(BOOT, Optional.of(LeaseHolder.of(licence(6))), false)).isEmpty();
        assertThat(told(true, 0, "db-0").permit(BOOT, Optional.of(LeaseHolder.of(licence(7))), false))
                .contains(permit(7, Duration.ZERO));
        assertThat(told(false, 0).permit(BOOT, Optional.empty(), false)).as("it is to run elsewhere").isEmpty();
    }
}
