package io.quorate.cli;

import io.quorate.wire.ReachabilityProbe;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;

/** Sends {@link ReachabilityProbe}s to agents. */
final class AgentProber {

    private static final int ROUNDS = 10;

    private AgentProber() {}

    /**
     * Returns the addresses that have not answered any of several probes within the timeout.
     *
     * @param watchdog whether only agents with a usable watchdog are to answer
     */
    static Set<InetSocketAddress> unreachable(Collection<InetSocketAddress> agents, boolean watchdog, Duration timeout)
            throws IOException {
        var silent = new HashSet<>(agents);
        var probe = new ReachabilityProbe(new SecureRandom().nextLong(), watchdog);
        try (var socket = new DatagramSocket()) {
            socket.setSoTimeout((int) timeout.dividedBy(ROUNDS).toMillis());
            for (var round = 0; round < ROUNDS && !silent.isEmpty(); round++) {
                silent.forEach(agent -> send(socket, probe, agent));
                removeResponders(socket, probe, silent);
            }
        }
        return silent;
    }

    private static void send(DatagramSocket socket, ReachabilityProbe probe, InetSocketAddress agent) {
        try {
            socket.send(new DatagramPacket(probe.request().array(), ReachabilityProbe.BYTES, agent));
        } catch (IOException _) {
            // A missing route or a local firewall: the agent counts as unreachable.
        }
    }

    private static void removeResponders(DatagramSocket socket, ReachabilityProbe probe, Set<InetSocketAddress> silent)
            throws IOException {
        try {
            while (!silent.isEmpty()) {
                var packet = new DatagramPacket(new byte[ReachabilityProbe.BYTES], ReachabilityProbe.BYTES);
                socket.receive(packet);
                if (ByteBuffer.wrap(packet.getData()).equals(probe.reply())) {
                    silent.remove(new InetSocketAddress(packet.getAddress(), packet.getPort()));
                }
            }
        } catch (SocketTimeoutException _) {
            // The next round probes the remaining agents again.
        }
    }
}
