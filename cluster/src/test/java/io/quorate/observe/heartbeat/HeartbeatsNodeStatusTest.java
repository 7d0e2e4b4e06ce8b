package io.quorate.observe.heartbeat;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** The Ready condition and the out-of-service taint. */
class HeartbeatsNodeStatusTest extends HeartbeatsFixture {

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
}
