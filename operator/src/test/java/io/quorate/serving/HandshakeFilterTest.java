package io.quorate.serving;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HandshakeFilterTest {

    @Test
    void a_leader_admits_any_number_of_clients_unless_it_is_overloaded() {
        var leader = HandshakeFilter.forLeaderSearch(() -> false);

        assertThat(IntStream.range(0, 1000).allMatch(_ -> leader.admits(false))).isTrue();
        assertThat(leader.admits(true)).isFalse();
    }

    @Test
    void a_standby_admits_only_some() {
        var standby = HandshakeFilter.forLeaderSearch(() -> true);

        assertThat(IntStream.range(0, 10_000).filter(_ -> standby.admits(false)).count())
                .isBetween((long) HandshakeQuota.BURST, 1000L);
    }
}
