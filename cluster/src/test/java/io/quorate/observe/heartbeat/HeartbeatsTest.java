package io.quorate.observe.heartbeat;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.quorate.core.state.Heartbeat;
import java.time.Duration;
import java.time.ZonedDateTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HeartbeatsTest {

    private static final ZonedDateTime START = ZonedDateTime.parse("2026-11-23T12:00:00Z");

    /** As {@code System.nanoTime()}: the origin means nothing. */
    private final AtomicLong clock = new AtomicLong(-7_000_000_000L);
    private final Heartbeats heartbeats = new Heartbeats(clock::get, Duration.ofSeconds(20),
            Duration.ofSeconds(60));
    private final Map<String, Lease> leases = new HashMap<>();
    private int version;
    private Integer duration = 40;

    @Test
    void a_node_is_unproven_until_a_new_renewal_is_seen() {
        lease("w1", 0);
        inContact(69);

        assertThat(look("w1")).isEqualTo(unproven(9));
        lease("w1", 10);
        inContact(3);
        assertThat(look("w1")).isEqualTo(heard(3));
    }

    @Test
    void a_renewal_made_since_the_api_server_told_its_revision_is_new() {
        inContact(1);

        assertThat(lease("w1", 0)).isTrue();

        assertThat(look("w1")).isEqualTo(heard(0));
    }

    @Test
    void the_same_renewal_seen_again_is_silence() {
        proven("w1");

        for (int look = 0; look < 10; look++) {
            inContact(2);
            lease("w1", 10);
        }

        assertThat(look("w1")).isEqualTo(heard(20));
    }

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

    @Test
    void a_node_without_lease_is_unproven() {
        inContact(9);
        assertThat(look("w1")).isEqualTo(unproven(0));
        inContact(64);

        assertThat(look("w1")).isEqualTo(unproven(4));
    }

    @ParameterizedTest
    @CsvSource({"1970-01-01T00:00:00Z, 1970-01-01T00:00:10Z", "9999-12-31T00:00:00Z, 9999-12-31T00:00:10Z",
            "9999-12-31T00:00:00Z, 1970-01-01T00:00:00Z", ", 2026-11-23T12:00:00Z", "2026-11-23T12:00:00Z, "})
    void what_a_nodes_clock_shows_changes_nothing(ZonedDateTime first, ZonedDateTime next) {
        inContact(10);
        lease("w1", first);
        inContact(10);

        lease("w1", next);
        inContact(5);

        assertThat(look("w1")).isEqualTo(heard(5));
    }

    @Test
    void only_the_first_renewal_since_we_can_see_is_told() {
        assertThat(lease("w1", 0)).isFalse();
        assertThat(lease("w1", 0)).isFalse();
        inContact(1);
        assertThat(lease("w1", 10)).isTrue();
        assertThat(lease("w1", 20)).isFalse();
        away(7);
        assertThat(lease("w1", 30)).isTrue();
        assertThat(lease("w1", 40)).isFalse();
    }

    @Test
    void after_a_gap_in_contact_everything_is_unproven_again() {
        proven("w1");

        away(7);

        assertThat(look("w1")).isEqualTo(unproven(0));
        inContact(4);
        lease("w1", 20);
        assertThat(look("w1")).isEqualTo(heard(0));
    }

    @Test
    void after_an_outage_a_node_has_missed_its_first_renewal_only_after_a_whole_interval() {
        proven("w1");
        inContact(5);
        away(8);

        inContact(10);
        look("w1");
        assertThat(heartbeats.of("w1").missedFirstRenewal()).isFalse();
        inContact(2);
        assertThat(heartbeats.of("w1").missedFirstRenewal()).as("before the Lease is read again").isFalse();
        look("w1");
        assertThat(heartbeats.of("w1").missedFirstRenewal()).isTrue();
    }

    /** It was cut off as we were, and tries again in its own time. */
    @Test
    void a_node_not_heard_of_since_an_outage_is_watched_only_from_a_while_later() {
        proven("w1");
        proven("w2");

        away(7);
        inContact(60);

        assertThat(look("w1")).isEqualTo(unproven(0));
        inContact(20);
        assertThat(look("w1")).isEqualTo(unproven(20));
        assertThat(look("w2")).isEqualTo(unproven(20));
    }

    @Test
    void a_node_heard_of_since_an_outage_and_lost_then_is_silent_at_once() {
        proven("w1");
        away(7);
        lease("w1", 20);

        inContact(20);

        assertThat(look("w1")).isEqualTo(heard(20));
    }

    /** The watch may have been silent, without an error, while everything else answered. */
    @Test
    void a_renewal_that_the_watch_delivers_late_keeps_its_age() {
        proven("w1");
        var old = made("w1", 20);
        inContact(30);

        assertThat(heartbeats.onWatchEvent(old)).isFalse();

        assertThat(heartbeats.of("w1").unrenewedFor()).as("before a read").isZero();
        assertThat(look("w1")).isEqualTo(heard(29));
    }

    @Test
    void a_node_stays_online_without_the_watch() {
        proven("w1");
        inContact(10);
        made("w1", 20);
        inContact(9);

        assertThat(look("w1")).isEqualTo(heard(8));
    }

    @Test
    void a_renewal_between_two_distant_probes_proves_nothing() {
        proven("w1", "w2");
        made("w1", 20);
        for (var second = 0; second < 7; second++) {
            clock.addAndGet(TimeUnit.SECONDS.toNanos(1));
            look("w2");
        }
        inContact(1);

        assertThat(look("w1")).isEqualTo(unproven(0));
    }

    @Test
    void a_restore_that_no_probe_has_seen_does_not_backdate_a_renewal() {
        proven("w1");
        inContact(30);
        lease("w1", 20);
        inContact(1);
        version = 0;

        made("w1", 30);

        assertThat(look("w1")).isEqualTo(unproven(0));
    }

    @Test
    void revisions_from_before_a_restore_date_no_renewal() {
        proven("w2", "w3");
        inContact(30);
        version = 0;

        made("w1", 30);
        inContact(1);

        assertThat(look("w1")).isEqualTo(unproven(0));
    }

    @Test
    void a_renewal_that_is_found_just_before_it_times_out_does_not_hide_the_loss() {
        proven("w1");
        inContact(10);
        made("w1", 20);
        inContact(20);
        assertThat(heartbeats.pollChanges()).containsExactly("w1");
        assertThat(look("w1")).isEqualTo(heard(19));

        inContact(1);

        assertThat(heartbeats.pollChanges()).containsExactly("w1");
    }

    @Test
    void a_lasting_mass_silence_is_checked_once_a_minute() {
        proven("w1", "w2", "w3", "w4", "w5");
        var lists = 0;
        for (var second = 0; second < 600; second++) {
            inContact(1);
            if (heartbeats.beginList()) {
                heartbeats.onList(List.copyOf(leases.values()), heartbeats.now());
                lists++;
            }
        }

        assertThat(lists).isEqualTo(12);
    }

    @Test
    void a_first_renewal_is_reported_even_if_a_read_finds_it() {
        inContact(1);
        made("w1", 0);
        look("w1");

        assertThat(heartbeats.pollChanges()).containsExactly("w1");
    }

    @ParameterizedTest
    @CsvSource({"true, HEARD", "false, MASS_SILENCE"})
    void a_list_tells_a_stalled_watch_from_a_mass_silence(boolean othersRenew, Heartbeat.Kind expected) {
        var others = List.of("w2", "w3", "w4", "w5");
        proven("w1", "w2", "w3", "w4", "w5");
        inContact(10);
        assertThat(heartbeats.beginList()).isFalse();
        others.stream().filter(_ -> othersRenew).forEach(node -> made(node, 20));
        inContact(4);
        assertThat(heartbeats.pollChanges()).isEmpty();

        assertThat(heartbeats.beginList()).isTrue();
        heartbeats.onList(List.copyOf(leases.values()), heartbeats.now());
        inContact(6);
        others.forEach(node -> made(node, 30));
        heartbeats.onList(List.copyOf(leases.values()), heartbeats.now());

        assertThat(look("w1").kind()).isEqualTo(expected);
    }

    @Test
    void a_short_gap_is_none() {
        proven("w1");

        away(6);

        assertThat(look("w1")).isEqualTo(heard(6));
        assertThat(heartbeats.sinceContact()).isZero();
    }

    @Test
    void a_node_whose_lease_is_gone_must_prove_itself_anew() {
        proven("w1");

        gone("w1");

        assertThat(look("w1")).isEqualTo(unproven(0));
        assertThat(lease("w1", 20)).isTrue();
        assertThat(look("w1")).isEqualTo(heard(0));
    }

    /** It may have been made at any time while nothing could be seen. */
    @Test
    void a_renewal_of_a_time_without_sight_proves_nothing() {
        proven("w1");
        clock.addAndGet(TimeUnit.SECONDS.toNanos(40));
        lease("w1", 20);
        inContact(61);

        assertThat(look("w1")).isEqualTo(unproven(1));
    }

    @Test
    void a_node_whose_lease_has_just_appeared_is_not_silent() {
        var old = made("w1", 0);
        inContact(300);

        heartbeats.onWatchEvent(old);
        inContact(62);

        assertThat(look("w1")).isEqualTo(unproven(2));
    }

    @Test
    void a_node_whose_lease_has_just_gone_is_not_silent_yet() {
        proven("w1");
        inContact(5);

        gone("w1");

        assertThat(look("w1")).isEqualTo(unproven(0));
        inContact(90);
        assertThat(look("w1")).isEqualTo(unproven(30));
    }

    // ---- answers on their way

    /** Found in a simulated cluster: the answer to the next question was held up for the rest of the silence. */
    @Test
    void silence_ends_where_the_lease_was_last_asked_for() {
        proven("w1");
        inContact(12);
        look("w1");

        inContact(8);

        assertThat(heartbeats.of("w1").unrenewedFor()).hasSeconds(12);
        assertThat(heartbeats.overdue()).containsExactly("w1");
    }

    /** It renews every 10 s, and is silent after 20. */
    @Test
    void a_lease_is_asked_for_when_it_should_have_been_renewed() {
        assertThat(heartbeats.isReadDue("w1", heartbeats.now())).isTrue();
        proven("w1");
        var began = heartbeats.now();
        inContact(9);
        assertThat(heartbeats.isReadDue("w1", heartbeats.now())).isFalse();
        inContact(1);
        assertThat(heartbeats.isReadDue("w1", heartbeats.now())).isTrue();
        assertThat(heartbeats.isReadDue("w1", began)).as("it may still be late").isFalse();
        inContact(10);
        assertThat(heartbeats.isReadDue("w1", began)).as("its silence counts from now on").isTrue();
        look("w1");
        assertThat(heartbeats.isReadDue("w1", began)).isFalse();
        inContact(1);
        assertThat(heartbeats.isReadDue("w1", heartbeats.now())).isTrue();
    }

    @Test
    void an_answer_that_comes_late_proves_no_silence_on_its_way() {
        proven("w1");
        inContact(1);
        var asked = heartbeats.now();
        inContact(20);

        heartbeats.onRead(leases.get("w1"), asked);

        assertThat(heartbeats.of("w1").unrenewedFor()).hasSeconds(1);
    }

    @Test
    void of_two_answers_the_older_one_may_come_last() {
        proven("w1");
        var asked = heartbeats.now();
        var older = leases.get("w1");
        inContact(10);
        lease("w1", 20);
        inContact(4);

        heartbeats.onRead(older, asked);

        assertThat(look("w1")).isEqualTo(heard(4));
    }

    @Test
    void the_watch_may_be_behind() {
        proven("w1");
        var older = leases.get("w1");
        inContact(10);
        lease("w1", 20);
        inContact(4);

        assertThat(heartbeats.onWatchEvent(older)).isFalse();

        assertThat(look("w1")).isEqualTo(heard(4));
    }

    /** After a restore of etcd versions begin anew, lower than before. */
    @Test
    void what_is_asked_for_counts_whatever_its_version() {
        proven("w1");
        inContact(5);
        version = 0;
        inContact(1);
        made("w1", 17);

        assertThat(look("w1")).isEqualTo(heard(0));
    }

    // ---- not Ready

    @Test
    void not_ready_counts_from_when_it_was_first_seen() {
        inContact(60);
        assertThat(notReadyFor(false)).isZero();
        inContact(8);

        assertThat(notReadyFor(false)).hasSeconds(8);
        assertThat(notReadyFor(true)).isZero();
        assertThat(notReadyFor(false)).isZero();
    }

    /** The control plane has called it so meanwhile, and its kubelet says otherwise as soon as it is back. */
    @Test
    void after_a_gap_in_contact_nodes_have_time_to_say_that_they_are_ready() {
        notReadyFor(false);

        away(60);

        assertThat(notReadyFor(false)).isZero();
        inContact(60);
        assertThat(notReadyFor(false)).isZero();
        inContact(4);
        assertThat(notReadyFor(false)).hasSeconds(4);
    }

    @Test
    void after_a_gap_in_contact_a_kubelet_has_three_times_as_long_to_correct_an_unknown_status() {
        away(60);
        assertThat(heartbeats.unknownFor("w1", heartbeats.now())).isZero();

        inContact(180);
        assertThat(heartbeats.unknownFor("w1", heartbeats.now())).isZero();
        inContact(4);
        assertThat(heartbeats.unknownFor("w1", heartbeats.now())).hasSeconds(4);
    }

    // ---- out-of-service

    @Test
    void a_taint_is_contradicted_by_a_renewal_after_it() {
        proven("w1");

        assertThat(heartbeats.renewedUnderTaint("w1", true)).isFalse();
        assertThat(heartbeats.renewedUnderTaint("w1", true)).isFalse();
        lease("w1", 20);
        assertThat(heartbeats.renewedUnderTaint("w1", true)).isTrue();
    }

    @Test
    void a_taint_set_anew_is_judged_anew() {
        proven("w1");
        heartbeats.renewedUnderTaint("w1", true);
        lease("w1", 20);

        assertThat(heartbeats.renewedUnderTaint("w1", false)).isFalse();
        assertThat(heartbeats.renewedUnderTaint("w1", true)).isFalse();
    }

    @Test
    void a_lease_deleted_under_the_taint_is_no_renewal() {
        proven("w1");
        heartbeats.renewedUnderTaint("w1", true);

        gone("w1");

        assertThat(heartbeats.renewedUnderTaint("w1", true)).isFalse();
    }

    @Test
    void a_lease_made_under_the_taint_is_a_renewal() {
        heartbeats.renewedUnderTaint("w1", true);

        lease("w1", 0);

        assertThat(heartbeats.renewedUnderTaint("w1", true)).isTrue();
    }

    // ---- silence

    @Test
    void a_node_that_falls_silent_and_is_heard_again_is_told_once_each() {
        proven("w1");
        proven("w2");
        inContact(18);
        lease("w2", 20);
        assertThat(heartbeats.pollChanges()).isEmpty();

        inContact(2);

        assertThat(heartbeats.pollChanges()).containsExactly("w1");
        assertThat(heartbeats.pollChanges()).isEmpty();
        lease("w1", 20);
        assertThat(heartbeats.pollChanges()).containsExactly("w1");
        assertThat(heartbeats.pollChanges()).isEmpty();
    }

    @Test
    void a_node_never_heard_of_falls_silent_too() {
        lease("w1", 0);
        inContact(78);
        assertThat(heartbeats.pollChanges()).isEmpty();

        inContact(2);

        assertThat(heartbeats.pollChanges()).containsExactly("w1");
    }

    @Test
    void after_a_gap_in_contact_nobody_is_silent_until_the_limit_has_passed_in_contact() {
        proven("w1");

        away(60);
        inContact(79);
        assertThat(heartbeats.pollChanges()).isEmpty();
        inContact(1);
        assertThat(heartbeats.pollChanges()).containsExactly("w1");
    }

    // ---- most nodes at once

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

    // ---- the situation

    private void proven(String... nodes) {
        inContact(1);
        Stream.of(nodes).forEach(n -> lease(n, 10));
    }

    private boolean lease(String node, int renewedAfter) { return lease(node, START.plusSeconds(renewedAfter)); }

    /** The node renews, and the watch tells it at once. */
    private boolean lease(String node, ZonedDateTime renewed) {
        return heartbeats.onWatchEvent(made(node, renewed));
    }

    /** The node renews, and the watch tells nothing. */
    private Lease made(String node, int renewedAfter) {
        return made(node, START.plusSeconds(renewedAfter));
    }

    private Lease made(String node, ZonedDateTime renewed) {
        leases.put(node, new LeaseBuilder().withNewMetadata().withName(node)
                .withResourceVersion(Integer.toString(++version)).endMetadata().withNewSpec()
                .withRenewTime(renewed).withLeaseDurationSeconds(duration).endSpec().build());
        return leases.get(node);
    }

    private void gone(String node) {
        leases.remove(node);
        heartbeats.onDeleted(node);
    }

    /** The Lease is read, and the answer comes at once. */
    private Verdict look(String node) {
        var asked = heartbeats.now();
        if (leases.containsKey(node)) {
            heartbeats.onRead(leases.get(node), asked);
        } else {
            heartbeats.onNotFound(node, asked);
        }
        var heartbeat = heartbeats.of(node);
        var counted = heartbeat.unrenewedFor().minus(heartbeat.allowance());
        return new Verdict(heartbeat.kind(),
                counted.isNegative() && heartbeat.kind() != Heartbeat.Kind.MASS_SILENCE ? Duration.ZERO : counted);
    }

    /** @param silence what counts towards the grace period */
    private record Verdict(Heartbeat.Kind kind, Duration silence) {}

    private Duration notReadyFor(boolean ready) { return heartbeats.notReadyFor("w1", ready, heartbeats.now()); }

    /** Time passes, and the API server answers each second. */
    private void inContact(int seconds) {
        for (int second = 0; second < seconds; second++) {
            away(1);
        }
    }

    /** Time passes, and the API server answers at the end of it. */
    private void away(int seconds) {
        clock.addAndGet(TimeUnit.SECONDS.toNanos(seconds));
        heartbeats.onProbe(heartbeats.now(), version);
    }

    private static Verdict heard(int secondsAgo) {
        return new Verdict(Heartbeat.Kind.HEARD, Duration.ofSeconds(secondsAgo));
    }

    private static Verdict unproven(int seconds) {
        return new Verdict(Heartbeat.Kind.UNPROVEN, Duration.ofSeconds(seconds));
    }

    private static Verdict massSilence(int secondsLeft) {
        return new Verdict(Heartbeat.Kind.MASS_SILENCE, Duration.ofSeconds(20 - secondsLeft));
    }
}
