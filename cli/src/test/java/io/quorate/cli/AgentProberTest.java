package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.wire.ReachabilityProbe;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;

class AgentProberTest {

    private static final InetSocketAddress LOOPBACK = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

    @Test
    void an_agent_is_reachable_even_if_the_first_probe_is_lost() throws IOException {
        try (var executor = Executors.newVirtualThreadPerTaskExecutor();
                var agent = DatagramChannel.open().bind(LOOPBACK)) {
            var _ = executor.submit(() -> {
                var datagram = ByteBuffer.allocate(ReachabilityProbe.BYTES);
                agent.receive(datagram);
                var source = agent.receive(datagram.clear());
                return agent.send(ReachabilityProbe.read(datagram.flip()).orElseThrow().reply(), source);
            });

            assertThat(AgentProber.unreachable(List.of((InetSocketAddress) agent.getLocalAddress()), false,
                    Duration.ofSeconds(10))).isEmpty();
        }
    }

    @Test
    void an_agent_that_does_not_answer_is_unreachable() throws IOException {
        try (var agent = DatagramChannel.open().bind(LOOPBACK)) {
            var address = (InetSocketAddress) agent.getLocalAddress();

            assertThat(AgentProber.unreachable(List.of(address), false, Duration.ofMillis(100)))
                    .containsExactly(address);
        }
    }
}
