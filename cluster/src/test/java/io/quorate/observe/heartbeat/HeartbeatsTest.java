package io.quorate.observe.heartbeat;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.state.Heartbeat;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HeartbeatsTest extends HeartbeatsFixture {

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
}
