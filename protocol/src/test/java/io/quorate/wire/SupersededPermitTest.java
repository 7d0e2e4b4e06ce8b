package io.quorate.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.voting.LeaseHolder;
import io.quorate.core.voting.LeaseTiming;
import io.quorate.core.voting.Member;
import io.quorate.core.voting.VotingConfig;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SupersededPermitTest {

    private static final List<Member> VOTERS = List.of(new Member("w1", 1), new Member("w2", 2), new Member("w3", 3));
    private static final Duration NOW = Duration.ofMinutes(1);
    private static final Permit EXPIRED = new Permit("group", 2, "boot", NOW, false);

    private static Optional<LeaseHolder> holder(boolean granted, long highestEpoch) {
        var holder = LeaseHolder.of(new VotingConfig(2, VOTERS, LeaseTiming.of(Duration.ofSeconds(8)))).recordRequest(1,
                NOW);
        return Optional.of(holder.recordResponse(1, VOTERS.get(1), granted, 2).recordResponse(1, VOTERS.get(2), granted,
                highestEpoch));
    }

    @Test
    void a_frozen_pod_is_killed_once_a_voter_reports_a_higher_epoch() {
        assertThat(Assignment.superseded(EXPIRED, holder(false, 3), NOW)).contains(EXPIRED.asRevoked());
    }

    @Test
    void a_pod_that_runs_or_may_resume_is_kept() {
        assertThat(Assignment.superseded(EXPIRED, holder(false, 2), NOW)).as("no higher epoch").isEmpty();
        assertThat(Assignment.superseded(EXPIRED, holder(true, 3), NOW)).as("a valid lease").isEmpty();
        assertThat(Assignment.superseded(EXPIRED.withExpiry(NOW.plusSeconds(1)), holder(false, 3), NOW))
                .as("a valid permit").isEmpty();
        assertThat(Assignment.superseded(new Permit("group", 3, "boot", NOW, false), holder(false, 3), NOW))
                .as("a later pod").isEmpty();
    }
}
