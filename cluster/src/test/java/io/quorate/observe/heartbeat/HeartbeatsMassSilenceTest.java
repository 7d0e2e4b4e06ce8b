package io.quorate.observe.heartbeat;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Most nodes stop renewing their Leases at once. */
class HeartbeatsMassSilenceTest extends HeartbeatsFixture {

    @Test
    void silence_of_most_nodes_at_once_is_believed_later() {
        proven("w1", "w2", "w3", "w4", "w5");
        inContact(10);
        lease("w4", 20);
        lease("w5", 20);
        inContact(12);

        assertThat(look("w1")).isEqualTo(massSilence(58));
        assertThat(look("w4")).isEqualTo(heard(12));
        assertThat(heartbeats.pollChanges()).isEmpty();

        for (int second = 0; second < 58; second += 2) {
            inContact(2);
            lease("w4", 30 + second);
            lease("w5", 30 + second);
        }

        assertThat(look("w1")).isEqualTo(massSilence(0));
        assertThat(heartbeats.pollChanges()).containsExactlyInAnyOrder("w1", "w2", "w3");
    }

    /** After one long gap the node may be one that renews seldom. That must not shorten the wait that the others get. */
    @Test
    void a_node_with_an_uncertain_interval_is_not_lost_sooner_than_the_nodes_that_fell_silent_with_it() {
        var nodes = new String[]{"w1", "w2", "w3", "w4", "w5"};
        proven(nodes);
        inContact(13);
        Stream.of(nodes).forEach(n -> lease(n, 23));

        inContact(79);
        assertThat(look("w1")).isEqualTo(massSilence(1));
        inContact(1);
        assertThat(look("w1")).isEqualTo(massSilence(0));
    }

    @Test
    void who_was_silent_before_stays_so() {
        proven("w1", "w2", "w3", "w4", "w5");
        for (int second = 0; second < 100; second += 10) {
            inContact(10);
            Stream.of("w3", "w4", "w5").forEach(n -> lease(n, 20 + clock.intValue()));
        }
        assertThat(look("w1")).isEqualTo(heard(100));

        inContact(20);

        assertThat(look("w1")).isEqualTo(massSilence(-40));
        assertThat(look("w3")).isEqualTo(massSilence(60));
    }

    @Test
    void the_first_of_many_to_fall_silent_is_not_believed_lost_before_the_others_are() {
        var nodes = List.of("w1", "w2", "w3", "w4", "w5");
        for (int second = 0; second < 30; second++) {
            inContact(1);
            // Each renews every ten seconds, one after the other.
            if (second % 2 == 0) {
                lease(nodes.get(second / 2 % nodes.size()), second);
            }
        }

        inContact(11);

        assertThat(look("w1")).as("silent for 20 s, when the last of the others was heard 12 s ago")
                .isEqualTo(massSilence(60));
        assertThat(heartbeats.pollChanges()).isEmpty();
    }

    /** Each renews soon after its Lease was seen first, and then as always. */
    @Test
    void nodes_between_two_renewals_are_not_silent_together_when_the_operator_has_just_started() {
        var nodes = List.of("w1", "w2", "w3", "w4", "w5");
        nodes.forEach(n -> lease(n, 0));
        inContact(2);
        nodes.forEach(n -> lease(n, 10));
        inContact(9);
        assertThat(heartbeats.pollChanges()).isEmpty();
        inContact(1);
        nodes.stream().skip(1).forEach(n -> lease(n, 20));

        inContact(10);

        assertThat(look("w1")).isEqualTo(heard(20));
        assertThat(heartbeats.pollChanges()).containsExactly("w1");
    }

    @Test
    void who_comes_back_last_is_not_lost_for_that() {
        inContact(1);
        for (int renewed = 0; renewed <= 30; renewed += 10) {
            for (var node : List.of("w1", "w2", "w3", "w4", "w5")) {
                lease(node, renewed);
            }
        }
        inContact(25);
        assertThat(heartbeats.pollChanges()).isEmpty();
        Stream.of("w1", "w2", "w3", "w4").forEach(n -> lease(n, 55));
        inContact(1);

        assertThat(look("w5")).isEqualTo(massSilence(54));
        assertThat(heartbeats.pollChanges()).isEmpty();

        inContact(12);
        Stream.of("w2", "w3", "w4").forEach(n -> lease(n, 68));
        inContact(12);
        assertThat(look("w1")).as("heard of since, and lost then").isEqualTo(heard(25));
    }

    @Test
    void of_few_nodes_most_may_be_lost() {
        proven("w1", "w2", "w3", "w4");

        inContact(20);

        assertThat(look("w1")).isEqualTo(heard(20));
    }

    @Test
    void half_of_the_nodes_are_not_most() {
        proven("w1", "w2", "w3", "w4", "w5", "w6");
        inContact(20);
        Stream.of("w4", "w5", "w6").forEach(n -> lease(n, 30));

        assertThat(look("w1")).isEqualTo(heard(20));
    }

    /** A group lists nodes that were replaced: they are asked for at each look. */
    @Test
    void nodes_that_are_gone_are_not_among_the_silent() {
        proven("w1", "w2", "w3");
        look("old-1");
        look("old-2");

        inContact(20);
        Stream.of("w2", "w3").forEach(n -> lease(n, 30));
        look("old-1");

        assertThat(look("w1")).isEqualTo(heard(20));
    }
}
