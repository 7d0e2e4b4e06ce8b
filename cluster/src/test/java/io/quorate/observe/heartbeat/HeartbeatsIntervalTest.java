package io.quorate.observe.heartbeat;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.state.Heartbeat;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Nodes that do not renew their Lease every 10 s. */
class HeartbeatsIntervalTest extends HeartbeatsFixture {

    /** It means to each 10 s. */
    @Test
    void a_kubelet_that_renews_late_under_load_is_not_lost() {
        proven("w1");
        for (int renewal = 1; renewal <= 10; renewal++) {
            inContact(12);

            assertThat(heartbeats.pollChanges()).isEmpty();
            assertThat(look("w1")).isEqualTo(heard(12));
            lease("w1", 10 + 12 * renewal);
        }
    }

    /** Their Lease is for so many seconds, and renewed four times meanwhile. */
    @ParameterizedTest
    @CsvSource({"40, 10, 20", "60, 15, 30", "100, 25, 50", "240, 60, 120", "2147483647, 25, 1073741820"})
    void a_node_is_given_as_many_renewals_whatever_their_interval(int lasts, int interval, int down) {
        duration = lasts;
        for (int renewal = 1; renewal <= 5; renewal++) {
            inContact(interval);
            assertThat(heartbeats.pollChanges()).isEmpty();
            assertThat(look("w1").silence()).isLessThan(Duration.ofSeconds(20));
            lease("w1", renewal);
        }
        if (down < 1000) {
            inContact(down - 1);
            assertThat(heartbeats.pollChanges()).isEmpty();
            assertThat(look("w1").silence()).isLessThan(Duration.ofSeconds(20));

            inContact(1);
            assertThat(heartbeats.pollChanges()).containsExactly("w1");
            assertThat(look("w1").silence()).isEqualTo(Duration.ofSeconds(20));
        }
    }

    /** Before Kubernetes 1.34 a kubelet that is given another duration does not write it into a Lease that is there. */
    @ParameterizedTest
    @CsvSource({"13, 26", "15, 30", "25, 50", "60, 120"})
    void a_node_that_renews_less_often_than_its_lease_says_is_given_its_time_from_the_first_renewal_on(int interval,
            int down) {
        for (int renewal = 0; renewal <= 6; renewal++) {
            if (renewal > 3) {
                assertThat(heartbeats.pollChanges()).isEmpty();
            }
            assertThat(look("w1").silence()).isLessThan(Duration.ofSeconds(20));
            lease("w1", interval * renewal);
            heartbeats.pollChanges();
            inContact(interval);
        }
        inContact(down - interval - 1);
        assertThat(heartbeats.pollChanges()).isEmpty();

        inContact(1);

        assertThat(heartbeats.pollChanges()).containsExactly("w1");
        assertThat(look("w1").silence()).isEqualTo(Duration.ofSeconds(20));
    }

    @Test
    void a_node_that_renews_more_often_again_has_no_more_time_than_others() {
        inContact(1);
        for (var renewed : List.of(0, 30, 60, 90, 100, 110)) {
            lease("w1", renewed);
        }

        inContact(20);

        assertThat(look("w1")).isEqualTo(heard(20));
    }

    /** As in a boot loop, or with a clock that is set each time. */
    @Test
    void a_node_that_is_heard_of_once_a_day_is_not_waited_for_as_long() {
        inContact(1);
        for (int day = 0; day <= 3; day++) {
            lease("w1", 86_400 * day);
        }

        inContact(20);

        assertThat(look("w1")).isEqualTo(heard(20));
    }

    /** Each look finds a new renewal, and the next one would come later for that. */
    @Test
    void renewals_that_the_watch_does_not_tell_give_no_more_time() {
        proven("w1");
        for (int renewal = 1; renewal <= 4; renewal++) {
            inContact(20);
            made("w1", 10 + 20 * renewal);
            look("w1");
        }

        inContact(20);

        assertThat(look("w1")).isEqualTo(heard(20));
    }

    /** An operator that knows of no more than two renewals believes that they came as late as the node means them to. */
    @Test
    void time_without_sight_gives_no_node_more_time() {
        proven("w1");
        away(90);
        lease("w1", 100);

        inContact(20);

        assertThat(look("w1")).isEqualTo(heard(20));
    }

    /** The operator has started while it was away. */
    @Test
    void a_node_that_comes_back_and_is_lost_again_is_not_waited_for_as_long_as_before() {
        inContact(1);
        lease("w1", 0);
        inContact(200);
        lease("w1", 200);

        inContact(80);

        assertThat(look("w1")).isEqualTo(new Verdict(Heartbeat.Kind.UNCERTAIN_INTERVAL, Duration.ofSeconds(20)));
    }

    @Test
    void two_late_renewals_give_no_more_time() {
        proven("w1");
        inContact(10);
        lease("w1", 20);
        inContact(19);
        lease("w1", 39);
        inContact(19);
        lease("w1", 58);

        inContact(20);

        assertThat(look("w1")).isEqualTo(heard(20));
    }

    @Test
    void slow_nodes_between_two_renewals_are_not_silent_together() {
        duration = 100;
        var nodes = List.of("w1", "w2", "w3", "w4", "w5");
        for (int renewal = 1; renewal <= 4; renewal++) {
            inContact(25);
            var at = renewal;
            nodes.forEach(n -> lease(n, at));
        }
        inContact(24);

        assertThat(look("w1")).isEqualTo(heard(0));
        inContact(26);
        nodes.stream().skip(1).forEach(n -> lease(n, 5));
        assertThat(look("w1")).isEqualTo(heard(20));
    }

    @Test
    void of_an_operator_that_starts_a_slow_node_is_given_its_time_too() {
        duration = 100;
        lease("w1", 0);

        inContact(100);

        assertThat(look("w1")).isEqualTo(unproven(10));
    }
}
