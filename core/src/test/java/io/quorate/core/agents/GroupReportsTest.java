package io.quorate.core.agents;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.GivenReports;
import io.quorate.core.state.QuorumLease;
import io.quorate.core.voting.Member;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class GroupReportsTest {

    private static List<Member> staleFreeVoters(boolean leaseHeld) {
        return GivenReports.ofRunningGroup("""
                - {ago: 3s, from: n3, vote: free}
                - {ago: 2s, from: n1, lease: %s}
                - {ago: 1s, from: n2, vote: free}
                """.formatted(leaseHeld)).at(Duration.ZERO).staleFreeVoters();
    }

    @Test
    void free_vote_from_before_the_latest_report_of_a_lease_is_stale() {
        assertThat(staleFreeVoters(true)).extracting(Member::node).containsExactly("n3");
    }

    /** Otherwise the voters' long polls would be ended over and over. */
    @Test
    void free_votes_are_not_stale_while_the_active_node_has_no_lease() {
        assertThat(staleFreeVoters(false)).isEmpty();
    }

    @Test
    void lease_stays_free_since_the_report_that_completed_the_quorum() {
        var lease = GivenReports.ofRunningGroup("""
                - {ago: 25s, from: n1, lease: true}
                - {ago: 6s, from: n2, vote: free}
                - {ago: 5s, from: n3, vote: free}
                - {ago: 1s, from: n2 and n3, vote: free}
                """).observations().lease();

        assertThat(lease).isInstanceOfSatisfying(QuorumLease.Free.class,
                free -> assertThat(free.since()).hasSeconds(-5));
    }
}
