package io.quorate.agent.csi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.UnknownFieldSet;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.socket.nio.NioDomainSocketChannel;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Asked as a kubelet asks. */
class CsiNodeServerTest {

    private static final String POD = "8a7d";

    @TempDir
    Path kubelet;

    private final NioEventLoopGroup network = new NioEventLoopGroup(1);
    private final List<ManagedChannel> channels = new ArrayList<>();
    private final List<String> ended = new ArrayList<>();
    private OptionalLong epoch = OptionalLong.of(7);
    private Optional<String> trouble = Optional.empty();
    private CsiNodeServer plugin;

    @BeforeEach
    void start() throws IOException {
        plugin = new CsiNodeServer("w1", kubelet, new StartGate() {
            @Override
            public OptionalLong awaitAdmission(String pod) { return pod.equals(POD) ? epoch : OptionalLong.empty(); }

            @Override
            public Optional<String> problem() { return trouble; }

            @Override
            public void podTerminated(String pod) { ended.add(pod); }
        });
    }

    @AfterEach
    void end() {
        channels.forEach(ManagedChannel::shutdownNow);
        plugin.close();
        network.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
    }

    private Message ask(Path socket, String method, Message request) {
        var channel = NettyChannelBuilder.forAddress(UnixDomainSocketAddress.of(socket))
                .channelType(NioDomainSocketChannel.class).eventLoopGroup(network).usePlaintext().build();
        channels.add(channel);
        return ClientCalls.blockingUnaryCall(channel, CsiNodeServer.descriptor(method), CallOptions.DEFAULT, request);
    }

    private Message ask(String method, Message request) {
        return ask(kubelet.resolve("plugins/quorate.io/csi.sock"), method, request);
    }

    private Path volume() {
        return kubelet.resolve("pods/" + POD + "/volumes/kubernetes.io~csi/quorate/mount");
    }

    private Message publication(Path target) {
        var entry = Message.EMPTY.with(1, "csi.storage.k8s.io/pod.uid").with(2, POD);
        return new Message(Message.EMPTY.with(1, "csi-1").with(4, target.toString()).fields().toBuilder()
                .mergeField(8, UnknownFieldSet.Field.newBuilder().addLengthDelimited(entry.fields().toByteString())
                        .build())
                .build());
    }

    @Test
    void a_kubelet_finds_the_plugin() {
        var found = ask(kubelet.resolve("plugins_registry/quorate.io-reg.sock"),
                "pluginregistration.Registration/GetInfo", Message.EMPTY);

        assertThat(found).returns("CSIPlugin", m -> m.text(1)).returns("quorate.io", m -> m.text(2))
                .returns("1.0.0", m -> m.text(4));
        assertThat(ask(Path.of(found.text(3)), "csi.v1.Identity/GetPluginInfo", Message.EMPTY).text(1))
                .isEqualTo("quorate.io");
        assertThat(ask("csi.v1.Node/NodeGetInfo", Message.EMPTY).text(1)).isEqualTo("w1");
    }

    @Test
    void a_pod_that_may_start_has_its_volume_with_the_epoch() {
        ask("csi.v1.Node/NodePublishVolume", publication(volume()));

        assertThat(volume().resolve("epoch")).hasContent("7\n");
    }

    @Test
    void a_pod_that_may_not_start_has_none() {
        epoch = OptionalLong.empty();

        assertThatThrownBy(() -> ask("csi.v1.Node/NodePublishVolume", publication(volume())))
                .isInstanceOfSatisfying(StatusRuntimeException.class, e -> assertThat(e.getStatus())
                        .returns(Status.Code.UNAVAILABLE, Status::getCode)
                        .returns("its group may not run on this node yet", Status::getDescription));
        trouble = Optional.of("pods have no control groups there");
        assertThatThrownBy(() -> ask("csi.v1.Node/NodePublishVolume", publication(volume())))
                .hasMessageContaining("pods have no control groups there");
        assertThat(volume()).doesNotExist();
    }

    @Test
    void the_volume_of_a_pod_that_has_ended_goes_and_may_be_asked_to_go_twice() {
        ask("csi.v1.Node/NodePublishVolume", publication(volume()));
        var gone = Message.EMPTY.with(1, "csi-1").with(2, volume().toString());

        ask("csi.v1.Node/NodeUnpublishVolume", gone);
        ask("csi.v1.Node/NodeUnpublishVolume", gone);

        assertThat(volume()).doesNotExist();
        assertThat(ended).containsOnly(POD);
    }

    @Test
    void nothing_is_written_beside_the_pods_of_the_kubelet() {
        var elsewhere = kubelet.resolve("pods/../elsewhere");

        assertThatThrownBy(() -> ask("csi.v1.Node/NodePublishVolume", publication(elsewhere)))
                .hasMessageContaining("is not below " + kubelet + "/pods: set agent.kubeletFolder");
        assertThat(kubelet.resolve("elsewhere")).doesNotExist();
    }

    @Test
    void a_driver_that_tells_no_pods_says_what_is_wrong() {
        assertThatThrownBy(() -> ask("csi.v1.Node/NodePublishVolume", Message.EMPTY.with(4, volume().toString())))
                .hasMessageContaining("CSIDriver quorate.io lacks podInfoOnMount: true; install the chart again");
    }

    @Test
    void who_starts_later_takes_over_the_sockets() throws IOException {
        try (var next = new CsiNodeServer("w2", kubelet, new StartGate() {
            @Override
            public OptionalLong awaitAdmission(String pod) { return OptionalLong.empty(); }

            @Override
            public Optional<String> problem() { return trouble; }

            @Override
            public void podTerminated(String pod) { ended.add(pod); }
        })) {
            assertThat(next).isNotNull();
            assertThat(ask("csi.v1.Node/NodeGetInfo", Message.EMPTY).text(1)).isEqualTo("w2");

            plugin.close();
            assertThat(ask("csi.v1.Node/NodeGetInfo", Message.EMPTY).text(1)).isEqualTo("w2");
        }
    }
}
