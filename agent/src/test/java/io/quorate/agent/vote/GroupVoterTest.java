package io.quorate.agent.vote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.voting.LeaseHolder;
import io.quorate.core.voting.LeaseTiming;
import io.quorate.core.voting.Member;
import io.quorate.core.voting.VotingConfig;
import io.quorate.wire.Assignment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.FutureTask;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nothing that a peer can learn from a voter may be lost in a crash. */
class GroupVoterTest {

    private static final String GROUP = "3f0c";
    private static final Member W2 = new Member("w2", 2);
    private static final Member W3 = new Member("w3", 3);

    @TempDir
    Path dir;

    private Duration now = Duration.ofMinutes(1);
    private Runnable onClockRead = () -> {};
    private VoterStateStore store;
    private GroupVoter voter;

    @BeforeEach
    void start() throws IOException {
        store = VoterStateStore.open(dir, "w1");
        voter = new GroupVoter(GROUP, store, () -> {
            onClockRead.run();
            return now;
        });
    }

    @AfterEach
    void stop() throws IOException { store.close(); }

    private void restart() throws IOException {
        stop();
        start();
    }

    private boolean grants(Member requester, long epoch) throws IOException {
        return voter
                .respond(requester, new VoteMessage.Request(GROUP, 1, epoch, Duration.ofSeconds(10), true),
                        new Assignment(GROUP, "shop/db", "key", Map.of(), epoch, Optional.empty(), false, 0, Map.of(),
                                Set.of()))
                .orElseThrow().granted();
    }

    @Test
    void a_granted_vote_stays_locked_after_a_restart() throws IOException {
        assertThat(grants(W2, 1)).isTrue();

        restart();

        assertThat(grants(W3, 2)).as("the lock has not expired").isFalse();
        now = now.plusSeconds(10);
        assertThat(grants(W3, 1)).as("one vote per epoch").isFalse();
        assertThat(grants(W3, 2)).isTrue();
    }

    @Test
    void a_vote_that_cannot_be_persisted_gets_no_response_and_has_no_effect() throws IOException {
        Files.move(dir.resolve("state"), dir.resolve("lost"));

        assertThatThrownBy(() -> grants(W2, 1)).isInstanceOf(IOException.class);

        assertThat(voter.participant().currentGrantee(now)).isEmpty();
    }

    /** The clock is read under the lock, so the second request arrives while the first is being decided. */
    @Test
    void a_request_waits_for_another_that_needs_no_write() throws Exception {
        assertThat(grants(W2, 1)).isTrue();
        var second = new FutureTask<>(() -> grants(W2, 1));
        onClockRead = () -> {
            onClockRead = () -> {};
            var thread = Thread.ofPlatform().start(second);
            Awaitility.await().until(() -> second.isDone() || thread.getState() == Thread.State.TIMED_WAITING);
        };

        assertThat(grants(W2, 1)).isTrue();

        assertThat(second.get()).isTrue();
    }

    @Test
    void a_seal_survives_a_restart() throws IOException {
        voter.seal(3);

        restart();

        assertThat(grants(W2, 3)).isFalse();
        assertThat(grants(W2, 4)).isTrue();
    }

    @Test
    void a_seal_that_cannot_be_persisted_is_not_reported() throws IOException {
        Files.move(dir.resolve("state"), dir.resolve("lost"));

        assertThatThrownBy(() -> voter.seal(3)).isInstanceOf(IOException.class);

        assertThat(voter.participant().sealedEpoch()).isZero();
    }

    @Test
    void a_released_lease_is_not_requested_again_after_a_restart() throws IOException {
        voter.configure(new VotingConfig(1, List.of(store.self(), W2, W3), LeaseTiming.of(Duration.ofSeconds(8))));
        assertThat(voter.nextRequest(1)).isPresent();
        voter.releaseLease(1);

        restart();

        assertThat(voter.leaseHolder()).map(LeaseHolder::released).contains(true);
        assertThat(voter.nextRequest(2)).isEmpty();
    }
}
