package io.quorate.agents;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.voting.LeaseTiming;
import io.quorate.core.voting.Member;
import io.quorate.core.voting.VotingConfig;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A port is closed while a group runs on the first of three nodes: its votes count for some seconds yet. */
class PeerConnectivityTest {

    private static final String GROUP = "group-uid";
    private static final List<Member> NODES = List.of(new Member("w1", 1), new Member("w2", 2), new Member("w3", 3));

    private Duration now = Duration.ofMinutes(1);
    private long epoch = 1;
    private final PeerConnectivity reach = new PeerConnectivity(() -> now);

    private void asks(int node) { reach.recordSync(NODES.get(node - 1)); }

    /** Its node says whether the others answer it. */
    private boolean says(boolean reaches) {
        return says(true, true, reaches);
    }

    private boolean says(boolean held, boolean before, boolean reaches) {
        asks(1);
        return reach.trackPartition(GROUP, new VotingConfig(epoch, NODES, LeaseTiming.of(Duration.ofSeconds(8))), held, before,
                reaches);
    }

    private void passes(Duration time) { now = now.plus(time); }

    private boolean counts() { return reach.areVotesEnabled(GROUP, epoch); }

    /** The others are heard, and a round later it still does not reach them. */
    private void isCutOff() {
        assertThat(says(false)).as("all are to ask at once").isTrue();
        asks(2);
        assertThat(says(false)).isFalse();
        passes(Duration.ofSeconds(1));
        says(false);
    }

    @Test
    void a_group_goes_on_without_votes_if_the_operator_hears_the_others_meanwhile() {
        isCutOff();

        assertThat(counts()).isFalse();
    }

    /** They last no longer than it takes to notice. */
    @Test
    void a_group_whose_votes_run_out_first_goes_on_without_them_soon_after() {
        assertThat(says(false, true, true)).isTrue();
        asks(2);
        says(false, false, false);
        passes(Duration.ofSeconds(1));
        says(false, false, false);

        assertThat(counts()).isFalse();
    }

    @Test
    void a_group_whose_other_nodes_were_heard_only_before_keeps_its_votes() {
        asks(2);
        asks(3);
        passes(Duration.ofMillis(1));
        says(false);
        passes(Duration.ofSeconds(1));
        says(false);
        passes(Duration.ofSeconds(1));
        says(false);

        assertThat(counts()).isTrue();
    }

    @Test
    void a_group_whose_other_nodes_have_just_come_back_keeps_its_votes() {
        says(false);
        passes(Duration.ofSeconds(15));
        asks(2);
        says(false, false, false);
        assertThat(counts()).as("it is about to hear them").isTrue();

        says(true);
        passes(Duration.ofSeconds(1));
        says(false);
        assertThat(counts()).isTrue();
    }

    /** Each time a group is without votes for longer, unless all was well for long. */
    @Test
    void short_disturbances_do_not_add_up_over_weeks() {
        for (int week = 0; week < 20; week++) {
            isCutOff();
            assertThat(reach.isBackoffOver(GROUP)).isFalse();
            passes(Duration.ofMinutes(1));
            assertThat(reach.isBackoffOver(GROUP)).isTrue();
            passes(Duration.ofDays(7));
            epoch++;
        }
    }

    @Test
    void nodes_of_a_group_in_doubt_are_heard_each_second_and_others_as_before() {
        var usual = Duration.ofSeconds(20);
        says(false);

        assertThat(reach.pollTimeout("w2", usual)).isEqualTo(Duration.ofSeconds(1));
        assertThat(reach.pollTimeout("w4", usual)).isEqualTo(usual);

        passes(Duration.ofMinutes(1));
        assertThat(reach.pollTimeout("w2", usual)).as("nothing more is heard").isEqualTo(usual);
    }
}
