package io.quorate.core.agents;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.GivenReports;
import io.quorate.core.state.NodeStorage;
import io.quorate.core.state.QuorumLease;
import io.quorate.core.voting.Member;
import io.quorate.core.voting.VotingConfig;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

    @ParameterizedTest
    @CsvSource({"true, true, false, true", "true, false, true, false", "false, true, true, false", ", true, true, true",
            ", true, false, false",
            "true, , true, true", "true, , false, false"})
    void a_new_epoch_has_the_watchdog_if_it_is_needed_and_supported_and_keeps_what_is_unknown(Boolean needed,
            Boolean supported, boolean had,
            boolean expected) {
        var reported = GivenReports.ofRunningGroup("[{ago: 1s, from: n1, lease: true}]").at(Duration.ZERO);
        var agent = reported.latest().byNode().get("n1");
        var config = reported.reportedConfig().orElseThrow();
        var watched = config.timing().withWatchdog(Duration.ofSeconds(5));
        var agents = Stream.ofNullable(supported)
                .collect(Collectors.toMap(_ -> "n1", has -> new AgentReport(agent.member(), agent.address(),
                        agent.receivedAt(), "", Optional.empty(), Map.of(), VoteHealth.NONE,
                        has ? new NodeStorage(Optional.of(""), Map.of(), Map.of()) : NodeStorage.NONE)));
        var group = new GroupReports(reported.uid(), reported.record(),
                new WatchRequest(Optional.ofNullable(needed), List.of()),
                new LatestReports(agents, Duration.ZERO, Duration.ZERO, Optional.empty()));

        var timing = group.timing(watched, Optional.of(had ? new VotingConfig(2, config.voters(), watched) : config));

        assertThat(timing).isEqualTo(expected ? watched : config.timing());
    }
}
