package io.quorate.agent.csi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.socket.nio.NioDomainSocketChannel;
import io.quorate.agent.csi.proto.Csi.GetPluginInfoRequest;
import io.quorate.agent.csi.proto.Csi.GetPluginInfoResponse;
import io.quorate.agent.csi.proto.Csi.NodeGetInfoRequest;
import io.quorate.agent.csi.proto.Csi.NodeGetInfoResponse;
import io.quorate.agent.csi.proto.Csi.NodePublishVolumeRequest;
import io.quorate.agent.csi.proto.Csi.NodePublishVolumeResponse;
import io.quorate.agent.csi.proto.Csi.NodeUnpublishVolumeRequest;
import io.quorate.agent.csi.proto.Csi.NodeUnpublishVolumeResponse;
import io.quorate.agent.csi.proto.PluginRegistration.InfoRequest;
import io.quorate.agent.csi.proto.PluginRegistration.PluginInfo;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The test acts as the kubelet, over the plugin's Unix sockets. */
class CsiNodeServerTest {

    private static final String POD_UID = "8a7d";
    private static final String NEVER_ADMITTED = "waiting-";
    private static final String POD_UID_KEY = "csi.storage.k8s.io/pod.uid";

    @TempDir
    Path kubelet;

    private final NioEventLoopGroup eventLoop = new NioEventLoopGroup(1);
    private final List<ManagedChannel> channels = new CopyOnWriteArrayList<>();
    private final List<String> terminated = new ArrayList<>();
    private final List<BooleanSupplier> attempts = new CopyOnWriteArrayList<>();
    private OptionalLong epoch = OptionalLong.of(7);
    private Optional<String> problem = Optional.empty();
    private CsiNodeServer server;

    private final class FakeGate implements StartGate {
        @Override
        public OptionalLong awaitAdmission(String podUid, BooleanSupplier keepWaiting) {
            if (podUid.startsWith(NEVER_ADMITTED)) {
                attempts.add(keepWaiting);
                Awaitility.await().atMost(Duration.ofMinutes(1)).pollInSameThread()
                        .until(() -> !keepWaiting.getAsBoolean());
            }
            return podUid.equals(POD_UID) ? epoch : OptionalLong.empty();
        }

        @Override
        public Optional<String> problem() { return problem; }

        @Override
        public void podTerminated(String podUid) { terminated.add(podUid); }
    }

    @BeforeEach
    void start() throws IOException { server = new CsiNodeServer("w1", kubelet, "boot-1", new FakeGate()); }

    @AfterEach
    void stop() {
        channels.forEach(ManagedChannel::shutdownNow);
        server.close();
        eventLoop.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
    }

    private <Q, R> R call(Path socket, MethodDescriptor<Q, R> method, Q request) {
        var channel = NettyChannelBuilder.forAddress(UnixDomainSocketAddress.of(socket))
                .channelType(NioDomainSocketChannel.class).eventLoopGroup(eventLoop).usePlaintext().build();
        channels.add(channel);
        return ClientCalls.blockingUnaryCall(channel, method, CallOptions.DEFAULT, request);
    }

    private Path csiSocket() { return kubelet.resolve("plugins/quorate.io/csi.sock"); }

    private Path registrationSocket() {
        return kubelet.resolve("plugins_registry/quorate.io-%08x.sock".formatted("boot-1".hashCode()));
    }

    private Path volume() {
        return kubelet.resolve("pods/" + POD_UID + "/volumes/kubernetes.io~csi/quorate/mount");
    }

    private void publish(Path target, Map<String, String> context) {
        call(csiSocket(), UnaryService.descriptor("csi.v1.Node/NodePublishVolume", NodePublishVolumeRequest.parser(),
                NodePublishVolumeResponse.parser()),
                NodePublishVolumeRequest.newBuilder().setTargetPath(target.toString()).putAllVolumeContext(context)
                        .build());
    }

    private void publish(Path target) { publish(target, Map.of(POD_UID_KEY, POD_UID)); }

    private void unpublish(Path target) {
        call(csiSocket(),
                UnaryService.descriptor("csi.v1.Node/NodeUnpublishVolume", NodeUnpublishVolumeRequest.parser(),
                        NodeUnpublishVolumeResponse.parser()),
                NodeUnpublishVolumeRequest.newBuilder().setTargetPath(target.toString()).build());
    }

    private String nodeId() {
        return call(csiSocket(), UnaryService.descriptor("csi.v1.Node/NodeGetInfo", NodeGetInfoRequest.parser(),
                NodeGetInfoResponse.parser()), NodeGetInfoRequest.getDefaultInstance()).getNodeId();
    }

    @Test
    void the_kubelet_discovers_the_plugin_through_the_registration_socket() {
        var info = call(registrationSocket(), UnaryService.descriptor("pluginregistration.Registration/GetInfo",
                InfoRequest.parser(), PluginInfo.parser()), InfoRequest.getDefaultInstance());

        assertThat(info).returns("CSIPlugin", PluginInfo::getType).returns("quorate.io", PluginInfo::getName)
                .returns(List.of("1.0.0"), PluginInfo::getSupportedVersionsList);
        assertThat(call(Path.of(info.getEndpoint()), UnaryService.descriptor("csi.v1.Identity/GetPluginInfo",
                GetPluginInfoRequest.parser(), GetPluginInfoResponse.parser()),
                GetPluginInfoRequest.getDefaultInstance())
                .getName()).isEqualTo("quorate.io");
        assertThat(nodeId()).isEqualTo("w1");
    }

    @Test
    void an_admitted_pod_gets_a_volume_with_its_epoch() {
        publish(volume());

        assertThat(volume().resolve("epoch")).hasContent("7\n");
    }

    @Test
    void a_pod_that_is_not_admitted_gets_no_volume() {
        epoch = OptionalLong.empty();

        assertThatThrownBy(() -> publish(volume())).isInstanceOfSatisfying(StatusRuntimeException.class,
                e -> assertThat(e.getStatus()).returns(Status.Code.UNAVAILABLE, Status::getCode).returns(
                        "The Quorate agent cannot admit the pod yet: its group is not permitted to run on this node",
                        Status::getDescription));
        problem = Optional.of("/run/quorate is full");
        assertThatThrownBy(() -> publish(volume())).hasMessageContaining("/run/quorate is full");
        assertThat(volume()).doesNotExist();
    }

    @Test
    void unpublishing_deletes_the_volume_and_is_idempotent() {
        publish(volume());

        unpublish(volume());
        unpublish(volume());

        assertThat(volume()).doesNotExist();
        assertThat(terminated).containsOnly(POD_UID);
    }

    @Test
    void a_target_path_outside_the_pod_directory_is_rejected() {
        assertThatThrownBy(() -> publish(kubelet.resolve("pods/../elsewhere")))
                .hasMessageContaining("is outside " + kubelet + "/pods; set agent.kubeletFolder");
        assertThat(kubelet.resolve("elsewhere")).doesNotExist();
    }

    @Test
    void a_request_without_the_pod_uid_names_the_missing_driver_setting() {
        assertThatThrownBy(() -> publish(volume(), Map.of()))
                .hasMessageContaining("CSIDriver quorate.io does not set podInfoOnMount: true; reinstall the chart");
    }

    /** Returns when the call has reached the gate. */
    private CompletableFuture<Void> publishInBackground(String podUid) {
        var before = attempts.size();
        var result = CompletableFuture.runAsync(() -> publish(volume(), Map.of(POD_UID_KEY, podUid)),
                Thread::startVirtualThread);
        Awaitility.await().pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(2))
                .until(() -> attempts.size() > before);
        return result;
    }

    @Test
    void a_pods_newest_call_replaces_the_one_that_is_waiting() {
        var first = publishInBackground(NEVER_ADMITTED);
        var second = publishInBackground(NEVER_ADMITTED);

        assertThat(first).failsWithin(Duration.ofSeconds(10)).withThrowableThat().withMessageContaining("UNAVAILABLE");
        assertThat(second).isNotDone();
        assertThat(attempts).extracting(BooleanSupplier::getAsBoolean).containsExactly(false, true);
    }

    @Test
    void a_permitted_pod_starts_while_the_most_pods_are_waiting() {
        var calls = IntStream.rangeClosed(0, WaitingCalls.MAX_PODS)
                .mapToObj(i -> publishInBackground(NEVER_ADMITTED + i)).toList();

        assertThat(calls.getLast()).failsWithin(Duration.ofSeconds(10));
        assertThat(attempts).filteredOn(BooleanSupplier::getAsBoolean).hasSize(WaitingCalls.MAX_PODS);
        publish(volume());
        assertThat(volume().resolve("epoch")).hasContent("7\n");

        channels.forEach(ManagedChannel::shutdownNow);
        Awaitility.await("cancelled calls stop waiting")
                .until(() -> attempts.stream().noneMatch(BooleanSupplier::getAsBoolean));
    }

    @Test
    void connections_above_the_limit_are_closed_until_others_end() throws IOException {
        var connections = new ArrayList<SocketChannel>();
        try {
            for (var i = 0; i < ConnectionLimit.MAX_CONNECTIONS; i++) {
                connections.add(SocketChannel.open(UnixDomainSocketAddress.of(csiSocket())));
                assertThat(connections.getLast().read(ByteBuffer.allocate(1))).as("the server's HTTP/2 settings")
                        .isOne();
            }

            assertThatThrownBy(this::nodeId).hasMessageContaining("UNAVAILABLE");
        } finally {
            for (var connection : connections) {
                connection.close();
            }
        }
        Awaitility.await().ignoreExceptions().until(() -> nodeId().equals("w1"));
    }

    @Test
    void an_oversized_request_is_rejected() {
        assertThatThrownBy(() -> publish(volume(), Map.of(POD_UID_KEY, POD_UID, "attribute", "x".repeat(16 * 1024))))
                .hasMessageContaining("RESOURCE_EXHAUSTED");
    }

    @Test
    void deregistering_removes_the_socket_that_the_kubelet_watches() throws IOException {
        server.deregister();

        assertThat(registrationSocket().getParent()).isEmptyDirectory();
    }

    @Test
    void after_a_reboot_a_new_registration_socket_replaces_the_earlier_ones() throws IOException {
        var directory = registrationSocket().getParent();
        var ofLastRelease = Files.createFile(directory.resolve("quorate.io-reg.sock"));
        var ofAnotherDriver = Files.createFile(directory.resolve("example.com-reg.sock"));

        try (var _ = new CsiNodeServer("w1", kubelet, "boot-2", new FakeGate()); var sockets = Files.list(directory)) {
            assertThat(sockets).hasSize(2).contains(ofAnotherDriver).doesNotContain(registrationSocket(),
                    ofLastRelease);
        }
    }

    @Test
    void a_successor_takes_over_the_sockets() throws IOException {
        try (var _ = new CsiNodeServer("w2", kubelet, "boot-1", new FakeGate())) {
            assertThat(nodeId()).isEqualTo("w2");

            server.close();
            assertThat(nodeId()).isEqualTo("w2");
        }
    }

    /** Uses no generated code, so a wrong field number in a .proto file fails here. The numbers are those of the upstream APIs. */
    @Test
    void the_bytes_on_the_wire_match_the_csi_and_registration_apis() {
        assertThat(rawCall(registrationSocket(), "pluginregistration.Registration/GetInfo", "")).isEqualTo(
                field(1, "CSIPlugin") + field(2, "quorate.io") + field(3, csiSocket().toString()) + field(4, "1.0.0"));
        // Field 1 as a varint with the value 1: plugin_registered.
        assertThat(
                rawCall(registrationSocket(), "pluginregistration.Registration/NotifyRegistrationStatus", "\010\001"))
                .isEmpty();
        assertThat(rawCall(csiSocket(), "csi.v1.Identity/GetPluginInfo", ""))
                .isEqualTo(field(1, "quorate.io") + field(2, "1"));
        assertThat(rawCall(csiSocket(), "csi.v1.Node/NodeGetInfo", "")).isEqualTo(field(1, "w1"));
        assertThat(List.of("Identity/GetPluginCapabilities", "Identity/Probe", "Node/NodeGetCapabilities"))
                .allSatisfy(method -> assertThat(rawCall(csiSocket(), "csi.v1." + method, "")).isEmpty());

        // The kubelet also sends fields that the trimmed .proto omits, such as volume_id (1) and volume_capability (5).
        assertThat(
                rawCall(csiSocket(), "csi.v1.Node/NodePublishVolume", field(1, "csi-1") + field(4, volume().toString())
                        + field(5, field(2, "")) + field(8, field(1, POD_UID_KEY) + field(2, POD_UID))))
                .isEmpty();
        assertThat(volume().resolve("epoch")).hasContent("7\n");
        assertThat(rawCall(csiSocket(), "csi.v1.Node/NodeUnpublishVolume",
                field(1, "csi-1") + field(2, volume().toString())))
                .isEmpty();
        assertThat(volume()).doesNotExist();
    }

    /** Encodes a length-delimited protobuf field of less than 16 KiB, with one character per byte. */
    private static String field(int number, String content) {
        var length = content.length();
        var varint = length < 128
                ? Character.toString(length)
                : Character.toString(length % 128 + 128) + Character.toString(length / 128);
        return Character.toString(number * 8 + 2) + varint + content;
    }

    private String rawCall(Path socket, String method, String request) {
        var raw = new MethodDescriptor.Marshaller<String>() {
            @Override
            public InputStream stream(String bytes) {
                return new ByteArrayInputStream(bytes.getBytes(StandardCharsets.ISO_8859_1));
            }

            @Override
            public String parse(InputStream stream) {
                try {
                    return new String(stream.readAllBytes(), StandardCharsets.ISO_8859_1);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }
        };
        return call(socket, MethodDescriptor.newBuilder(raw, raw).setType(MethodDescriptor.MethodType.UNARY)
                .setFullMethodName(method).build(), request);
    }
}
