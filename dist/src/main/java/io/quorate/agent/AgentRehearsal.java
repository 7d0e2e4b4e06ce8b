package io.quorate.agent;

import io.grpc.CallOptions;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.socket.nio.NioDomainSocketChannel;
import io.quorate.agent.csi.UnaryService;
import io.quorate.agent.csi.proto.Csi.NodePublishVolumeRequest;
import io.quorate.agent.csi.proto.Csi.NodePublishVolumeResponse;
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
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * Drives the training run for the agent's AOT cache. It simulates two peers, a kubelet that starts a pod, and an operator. The agent runs in
 * a child process, so that the cache contains only the classes that an agent loads.
 */
final class AgentRehearsal {

    /** Long enough for several voting rounds. */
    private static final Duration RUN_TIME = Duration.ofSeconds(4);
    private static final Duration START_TIMEOUT = Duration.ofMinutes(2);
    private static final String POD_UID = "8a7d";
    private static final int EXIT_ON_SIGTERM = 143;

    private AgentRehearsal() {}

    /** @param agentCommand the command line that starts the agent */
    public static void main(String[] agentCommand) throws IOException, InterruptedException, GeneralSecurityException {
        // Not in the build directory, which can be nested too deeply: the path of a Unix socket is limited to about 100 bytes.
        var root = Files.createTempDirectory("agent");
        var exitCode = 1;
        try {
            exitCode = rehearse(agentCommand, root) == EXIT_ON_SIGTERM ? 0 : 1;
        } catch (StatusRuntimeException e) {
            System.err
                    .println("The agent did not start the training run's pod; see its errors above: " + e.getMessage());
        } finally {
            try (var files = Files.walk(root)) {
                for (var file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
        System.exit(exitCode);
    }

    /** Returns the agent's exit code. */
    private static int rehearse(String[] agentCommand, Path root)
            throws IOException, InterruptedException, GeneralSecurityException {
        var cgroup = Files.createDirectories(root.resolve("cgroups/kubepods/pod" + POD_UID));
        Files.writeString(cgroup.resolve("cgroup.freeze"), "0");
        var stateDirectory = root.resolve("w1");
        try (var w2 = startPeer(root.resolve("w2"));
                var w3 = startPeer(root.resolve("w3"));
                var operator = new RehearsalOperator(Files.createDirectories(root.resolve("identity")))) {
            var address = freeAddress();
            var assignment = assignment(
                    Map.of(createMember(stateDirectory), address, w2.self(), w2.address(), w3.self(), w3.address()));
            new AssignmentStore(stateDirectory.resolve("duties")).put(assignment);
            w2.assign(assignment);
            w3.assign(assignment);

            var command = new ProcessBuilder(agentCommand).inheritIO();
            command.environment().putAll(Map.of("QUORATE_NODE", "w1", "QUORATE_ADDRESS", "127.0.0.1",
                    "QUORATE_PORT", String.valueOf(address.getPort()), "QUORATE_FOLDER", stateDirectory.toString(),
                    "QUORATE_PERMITS", root + "/permits", "QUORATE_KUBELET_FOLDER", root.toString(),
                    "QUORATE_CONTROL_GROUPS", root + "/cgroups", "QUORATE_IDENTITY", root + "/identity",
                    "QUORATE_OPERATOR", operator.url(), "QUORATE_PATIENCE", "0"));
            var process = command.start();
            try {
                publishVolume(root);
                Thread.sleep(RUN_TIME);
            } finally {
                process.destroy();
                process.waitFor();
            }
            return process.exitValue();
        }
    }

    private static InetSocketAddress freeAddress() throws IOException {
        try (var socket = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            return (InetSocketAddress) socket.getLocalSocketAddress();
        }
    }

    private static Member createMember(Path stateDirectory) throws IOException {
        try (var store = VoterStateStore.open(stateDirectory, "w1")) {
            return store.self();
        }
    }

    private static VotingService startPeer(Path stateDirectory) throws IOException {
        return new VotingService(VoterStateStore.open(stateDirectory, stateDirectory.getFileName().toString()),
                BootClock::uptime, new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    }

    private static Assignment assignment(Map<Member, InetSocketAddress> peers) {
        var config = new VotingConfig(1, List.copyOf(peers.keySet()), LeaseTiming.of(Duration.ofSeconds(8)));
        return new Assignment(UUID.randomUUID().toString(), "shop/orders-db", "secret", peers, 1, Optional.of(config),
                false, 0,
                Map.of(), Set.of(POD_UID));
    }

    /** Makes the kubelet's CSI call, which returns when the agent has a majority of votes. */
    private static void publishVolume(Path kubeletDirectory) {
        var channel = NettyChannelBuilder
                .forAddress(UnixDomainSocketAddress.of(kubeletDirectory.resolve("plugins/quorate.io/csi.sock")))
                .channelType(NioDomainSocketChannel.class).eventLoopGroup(new NioEventLoopGroup(1)).usePlaintext()
                .build();
        var request = NodePublishVolumeRequest.newBuilder()
                .setTargetPath(kubeletDirectory + "/pods/" + POD_UID + "/volumes/kubernetes.io~csi/votes/mount")
                .putVolumeContext("csi.storage.k8s.io/pod.uid", POD_UID).build();
        ClientCalls.blockingUnaryCall(channel, UnaryService.descriptor("csi.v1.Node/NodePublishVolume",
                NodePublishVolumeRequest.parser(), NodePublishVolumeResponse.parser()),
                CallOptions.DEFAULT.withWaitForReady().withDeadlineAfter(START_TIMEOUT), request);
    }
}
