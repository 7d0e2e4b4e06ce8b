package io.quorate.core.agents;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Given;
import io.quorate.core.GivenReports;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PeerConnectivityTest {

    private static final Duration MINUTE = Duration.ofMinutes(1);

    /** Otherwise the first report of the next epoch would withdraw that epoch's votes too. */
    @Test
    void withdrawal_resets_the_time_without_a_lease() {
        var peers = GivenReports.ofRunningGroup("""
                - {ago: 41s, from: n2, vote: free}
                - {ago: 40s, from: n1, lease: false}
                - {ago: 1s, from: n2, vote: free}
                - {ago: 0s, from: n1, lease: false}
                """).votes().peers();

        assertThat(peers.backoff()).isPresent();
        assertThat(peers.leaselessSince()).isEmpty();
    }

    /** The previous epoch's votes were withdrawn for a minute. */
    @ParameterizedTest
    @CsvSource({"90s, 2m", "168h, 1m"})
    void backoff_doubles_only_after_a_recent_withdrawal(String previousAge, String expected) {
        var reports = GivenReports.ofRunningGroup("""
                - {ago: 1s, from: n2, vote: n1}
                - {ago: 1s, from: n1, lease: true, reaches: false}
                """);
        var group = reports.at(Duration.ZERO);
        var peers = new PeerConnectivity(reports.votes().peers().partition(), Optional.empty(),
                Optional.of(new PeerConnectivity.Backoff(1, Given.span(previousAge).negated(), MINUTE)));

        assertThat(peers.next(group, group.reportedConfig().orElseThrow(), true).backoff())
                .contains(new PeerConnectivity.Backoff(2, Duration.ZERO, Given.span(expected)));
    }

    @ParameterizedTest
    @CsvSource({"59s, true, false", "60s, true, true", "60s, false, false"})
    void votes_resume_after_the_backoff_if_the_peers_respond(String age, boolean reaches, boolean resumes) {
        var group = GivenReports.ofRunningGroup("- {ago: 0s, from: n1, lease: false, reaches: " + reaches + "}")
                .at(Duration.ZERO);
        var peers = new PeerConnectivity(Optional.empty(), Optional.empty(),
                Optional.of(new PeerConnectivity.Backoff(2, Given.span(age).negated(), MINUTE)));

        assertThat(peers.canResume(group)).isEqualTo(resumes);
    }
}
