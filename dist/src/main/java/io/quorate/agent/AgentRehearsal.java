package io.quorate.agent;

import com.google.protobuf.UnknownFieldSet.Field;
import io.grpc.CallOptions;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.socket.nio.NioDomainSocketChannel;
import io.quorate.agent.csi.CsiNodeServer;
import io.quorate.agent.csi.Message;
import io.quorate.agent.host.BootClock;
import io.quorate.agent.sync.AssignmentStore;
import io.quorate.agent.vote.VoterStateStore;
import io.quorate.agent.vote.VotingService;
import io.quorate.core.voting.LeaseTiming;
import io.quorate.core.voting.Member;
import io.quorate.core.voting.VotingConfig;
import io.quorate.wire.Assignment;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * Everybody whom an agent talks with: two other nodes, a kubelet that starts a pod, and an operator. The agent itself is a process
 * of its own, so that Java notes for the agent's AOT cache what an agent does, and nothing else.
 */
final class AgentRehearsal {

    /** Some rounds of votes. */
    private static final Duration LONG_ENOUGH = Duration.ofSeconds(4);
    private static final String POD = "8a7d";

    private AgentRehearsal() {}

    /** @param agent how it is started */
    public static void main(String[] agent) throws IOException, InterruptedException, GeneralSecurityException {
        var folder = Files.createTempDirectory("agent");
        var group = Files.createDirectories(folder.resolve("control-groups/pod" + POD));
        Files.writeString(group.resolve("cgroup.freeze"), "0");
        var home = folder.resolve("home");
        try (var w2 = voter(folder.resolve("w2"));
                var w3 = voter(folder.resolve("w3"));
                var operator = new RehearsalOperator(Files.createDirectories(folder.resolve("identity")))) {
            var address = free();
            var duty = duty(Map.of(member(home), address, w2.self(), w2.address(), w3.self(), w3.address()));
            new AssignmentStore(home.resolve("duties")).put(duty);
            w2.assign(duty);
            w3.assign(duty);

            var command = new ProcessBuilder(agent).inheritIO();
            command.environment().putAll(Map.of("QUORATE_NODE", "w1", "QUORATE_ADDRESS", "127.0.0.1",
                    "QUORATE_PORT", String.valueOf(address.getPort()), "QUORATE_FOLDER", home.toString(),
                    "QUORATE_PERMITS", folder + "/permits", "QUORATE_KUBELET_FOLDER", folder.toString(),
                    "QUORATE_CONTROL_GROUPS", folder + "/control-groups", "QUORATE_IDENTITY", folder + "/identity",
                    "QUORATE_OPERATOR", operator.address(), "QUORATE_PATIENCE", "0"));
            var process = command.start();
            startPod(folder);
            Thread.sleep(LONG_ENOUGH);
            process.destroy();
            System.exit(process.waitFor() == 143 ? 0 : 1);
        }
    }

    private static InetSocketAddress free() throws IOException {
        try (var socket = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            return (InetSocketAddress) socket.getLocalSocketAddress();
        }
    }

    private static Member member(Path home) throws IOException {
        try (var open = VoterStateStore.open(home, "w1")) {
            return open.self();
        }
    }

    private static VotingService voter(Path home) throws IOException {
        return new VotingService(VoterStateStore.open(home, home.getFileName().toString()), BootClock::uptime,
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    }

    private static Assignment duty(Map<Member, InetSocketAddress> owners) {
        return new Assignment(UUID.randomUUID().toString(), "shop/orders-db", "secret", owners, 1,
                Optional.of(new VotingConfig(1, List.copyOf(owners.keySet()), LeaseTiming.of(Duration.ofSeconds(8)))),
                false, 0,
                Map.of(),
                Set.of(POD));
    }

    /** As a kubelet does, which waits for the votes. */
    private static void startPod(Path kubelet) {
        var channel = NettyChannelBuilder
                .forAddress(UnixDomainSocketAddress.of(kubelet.resolve("plugins/quorate.io/csi.sock")))
                .channelType(NioDomainSocketChannel.class).eventLoopGroup(new NioEventLoopGroup(1)).usePlaintext()
                .build();
        var pod = Message.EMPTY.with(1, "csi.storage.k8s.io/pod.uid").with(2, POD);
        var volume = new Message(Message.EMPTY
                .with(4, kubelet + "/pods/" + POD + "/volumes/kubernetes.io~csi/votes/mount").fields().toBuilder()
                .mergeField(8, Field.newBuilder().addLengthDelimited(pod.fields().toByteString()).build()).build());
        ClientCalls.blockingUnaryCall(channel, CsiNodeServer.descriptor("csi.v1.Node/NodePublishVolume"),
                CallOptions.DEFAULT.withWaitForReady(), volume);
    }
}
