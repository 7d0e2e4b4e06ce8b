package io.quorate.agent.vote;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PacketLossTest {
    private final PacketLoss loss = new PacketLoss();
    private Duration now = Duration.ZERO;

    /** Plays a round of one second for each character. An x gets no response. */
    private Set<String> after(String rounds) {
        rounds.chars().forEach(round -> {
            loss.onRequest("n2", now);
            if (round != 'x') {
                loss.onResponse("n2", now.plusMillis(5));
            }
            now = now.plusSeconds(1);
        });
        return loss.lossyPeers(now);
    }

    @Test
    void repeated_gaps_are_reported_until_a_minute_has_had_none() {
        assertThat(after("x.xx..x.x.")).isEmpty();
        assertThat(after("x.")).containsExactly("n2");
        assertThat(after(".".repeat(55))).containsExactly("n2");
        assertThat(after(".....")).isEmpty();
    }

    @Test
    void a_reboot_is_no_packet_loss() { assertThat(after("." + "x".repeat(40) + ".x...")).isEmpty(); }

    @Test
    void occasional_gaps_are_not_reported() { assertThat(after(("x" + ".".repeat(19)).repeat(10))).isEmpty(); }
}
