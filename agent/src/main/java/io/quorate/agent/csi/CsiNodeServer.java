package io.quorate.agent.csi;

import io.grpc.Context;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.netty.channel.ServerChannel;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.socket.nio.NioServerDomainSocketChannel;
import io.quorate.agent.csi.proto.Csi.GetPluginCapabilitiesRequest;
import io.quorate.agent.csi.proto.Csi.GetPluginCapabilitiesResponse;
import io.quorate.agent.csi.proto.Csi.GetPluginInfoRequest;
import io.quorate.agent.csi.proto.Csi.GetPluginInfoResponse;
import io.quorate.agent.csi.proto.Csi.NodeGetCapabilitiesRequest;
import io.quorate.agent.csi.proto.Csi.NodeGetCapabilitiesResponse;
import io.quorate.agent.csi.proto.Csi.NodeGetInfoRequest;
import io.quorate.agent.csi.proto.Csi.NodeGetInfoResponse;
import io.quorate.agent.csi.proto.Csi.NodePublishVolumeRequest;
import io.quorate.agent.csi.proto.Csi.NodePublishVolumeResponse;
import io.quorate.agent.csi.proto.Csi.NodeUnpublishVolumeRequest;
import io.quorate.agent.csi.proto.Csi.NodeUnpublishVolumeResponse;
import io.quorate.agent.csi.proto.Csi.ProbeRequest;
import io.quorate.agent.csi.proto.Csi.ProbeResponse;
import io.quorate.agent.csi.proto.PluginRegistration.InfoRequest;
import io.quorate.agent.csi.proto.PluginRegistration.PluginInfo;
import io.quorate.agent.csi.proto.PluginRegistration.RegistrationStatus;
import io.quorate.agent.csi.proto.PluginRegistration.RegistrationStatusResponse;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A CSI node plugin for inline ephemeral volumes. The kubelet starts no container before all volumes of the pod are published, and this
 * plugin publishes its volume only when the {@link StartGate} admits the pod. The volume contains one file, {@code epoch}, which the
 * workload can pass to its storage as a fencing token.
 */
public final class CsiNodeServer implements AutoCloseable {

    /** The name of the CSIDriver object, which pods refer to in their volume. */
    static final String DRIVER = "quorate.io";

    private static final Logger LOG = LoggerFactory.getLogger(CsiNodeServer.class);
    private static final String POD_UID_KEY = "csi.storage.k8s.io/pod.uid";
    private static final Pattern POD_UID_IN_PATH = Pattern.compile("/pods/([^/]+)/volumes/");
    private static final String EPOCH_FILE = "epoch";
    private static final String TEMPORARY_EPOCH_FILE = ".epoch";
    /** The kubelet's requests have about 1 KiB, unless a pod adds attributes or a Secret to the volume. */
    private static final int MAX_REQUEST_BYTES = 16 * 1024;
    private static final int MAX_CALLS_PER_CONNECTION = 4;

    private final String node;
    private final Path kubeletDirectory;
    private final Path registrationSocket;
    private final StartGate gate;
    private final WaitingCalls waitingCalls = new WaitingCalls();
    private final NioEventLoopGroup eventLoop = new NioEventLoopGroup(1);
    private final ExecutorService callExecutor = Executors.newVirtualThreadPerTaskExecutor();
    private final List<Server> servers;

    /**
     * Starts serving, and replaces the sockets of a previous agent process.
     *
     * @param kubeletDirectory the kubelet's {@code --root-dir}, which this process must see at the same path as the kubelet does
     */
    public CsiNodeServer(String node, Path kubeletDirectory, String bootId, StartGate gate) throws IOException {
        this.node = node;
        this.kubeletDirectory = kubeletDirectory;
        this.gate = gate;
        // The kubelet backs off from a dead socket by its path, so each boot has its own.
        registrationSocket = kubeletDirectory
                .resolve("plugins_registry/%s-%08x.sock".formatted(DRIVER, bootId.hashCode()));
        deleteOtherRegistrations();
        var csiSocket = kubeletDirectory.resolve("plugins/" + DRIVER + "/csi.sock");
        // The kubelet watches plugins_registry, and learns the path of the CSI socket from the registration service.
        servers = List.of(serve(csiSocket, identityService(), nodeService()),
                serve(registrationSocket, registrationService(csiSocket)));
    }

    private static ServerServiceDefinition identityService() {
        return new UnaryService("csi.v1.Identity")
                .add("GetPluginInfo", GetPluginInfoRequest.parser(), GetPluginInfoResponse.parser(),
                        _ -> GetPluginInfoResponse.newBuilder().setName(DRIVER).setVendorVersion("1").build())
                .add("GetPluginCapabilities", GetPluginCapabilitiesRequest.parser(),
                        GetPluginCapabilitiesResponse.parser(),
                        _ -> GetPluginCapabilitiesResponse.getDefaultInstance())
                .add("Probe", ProbeRequest.parser(), ProbeResponse.parser(), _ -> ProbeResponse.getDefaultInstance())
                .build();
    }

    private ServerServiceDefinition nodeService() {
        return new UnaryService("csi.v1.Node")
                .add("NodeGetInfo", NodeGetInfoRequest.parser(), NodeGetInfoResponse.parser(),
                        _ -> NodeGetInfoResponse.newBuilder().setNodeId(node).build())
                .add("NodeGetCapabilities", NodeGetCapabilitiesRequest.parser(), NodeGetCapabilitiesResponse.parser(),
                        _ -> NodeGetCapabilitiesResponse.getDefaultInstance())
                .add("NodePublishVolume", NodePublishVolumeRequest.parser(), NodePublishVolumeResponse.parser(),
                        this::publish)
                .add("NodeUnpublishVolume", NodeUnpublishVolumeRequest.parser(), NodeUnpublishVolumeResponse.parser(),
                        this::unpublish)
                .build();
    }

    private static ServerServiceDefinition registrationService(Path csiSocket) {
        return new UnaryService("pluginregistration.Registration")
                .add("GetInfo", InfoRequest.parser(), PluginInfo.parser(),
                        _ -> PluginInfo.newBuilder().setType("CSIPlugin").setName(DRIVER)
                                .setEndpoint(csiSocket.toString()).addSupportedVersions("1.0.0").build())
                .add("NotifyRegistrationStatus", RegistrationStatus.parser(), RegistrationStatusResponse.parser(),
                        CsiNodeServer::onRegistrationStatus)
                .build();
    }

    private static RegistrationStatusResponse onRegistrationStatus(RegistrationStatus status) {
        if (!status.getPluginRegistered()) {
            LOG.error("The kubelet rejected the CSI driver {}; pods with an agent volume cannot start on this node: {}",
                    DRIVER, status.getError());
        }
        return RegistrationStatusResponse.getDefaultInstance();
    }

    private NodePublishVolumeResponse publish(NodePublishVolumeRequest request)
            throws IOException, InterruptedException {
        var podUid = request.getVolumeContextOrDefault(POD_UID_KEY, "");
        if (podUid.isEmpty()) {
            throw Status.INVALID_ARGUMENT
                    .withDescription("The request has no " + POD_UID_KEY + " because CSIDriver " + DRIVER
                            + " does not set podInfoOnMount: true; reinstall the chart")
                    .asRuntimeException();
        }
        var epoch = awaitAdmission(podUid);
        if (epoch.isEmpty()) {
            throw Status.UNAVAILABLE.withDescription("The Quorate agent cannot admit the pod yet: "
                    + gate.problem().orElse("its group is not permitted to run on this node")).asRuntimeException();
        }
        var volume = Files.createDirectories(volumePath(request.getTargetPath()));
        // Create a new file and rename it, so that a symbolic link that a container has left in the volume is never followed.
        var temporary = volume.resolve(TEMPORARY_EPOCH_FILE);
        Files.deleteIfExists(temporary);
        Files.writeString(temporary, epoch.getAsLong() + "\n", StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        Files.move(temporary, volume.resolve(EPOCH_FILE), StandardCopyOption.ATOMIC_MOVE);
        return NodePublishVolumeResponse.getDefaultInstance();
    }

    private OptionalLong awaitAdmission(String podUid) throws InterruptedException {
        var context = Context.current();
        try (var call = waitingCalls.begin(podUid)) {
            return gate.awaitAdmission(podUid, () -> call.mayWait() && !context.isCancelled());
        }
    }

    /** Idempotent: the kubelet may repeat the call after the directory has been deleted. */
    private NodeUnpublishVolumeResponse unpublish(NodeUnpublishVolumeRequest request) throws IOException {
        var volume = volumePath(request.getTargetPath());
        Files.deleteIfExists(volume.resolve(TEMPORARY_EPOCH_FILE));
        Files.deleteIfExists(volume.resolve(EPOCH_FILE));
        Files.deleteIfExists(volume);
        // This request has no volume context, so the pod's UID comes from the path.
        var podUid = POD_UID_IN_PATH.matcher(volume.toString());
        if (podUid.find()) {
            gate.podTerminated(podUid.group(1));
        }
        return NodeUnpublishVolumeResponse.getDefaultInstance();
    }

    /** Rejects a path outside the kubelet's pod directory. */
    private Path volumePath(String targetPath) {
        var path = Path.of(targetPath).normalize();
        if (!path.startsWith(kubeletDirectory.resolve("pods"))) {
            throw Status.INVALID_ARGUMENT
                    .withDescription("The target_path \"" + path + "\" is outside " + kubeletDirectory
                            + "/pods; set agent.kubeletFolder to the kubelet's --root-dir")
                    .asRuntimeException();
        }
        return path;
    }

    private Server serve(Path socket, ServerServiceDefinition... services) throws IOException {
        // Bind to a random name and rename the socket. Closing the server deletes the name that it was bound to, which must not be the
        // one that a successor has taken over. The kubelet ignores names that begin with a dot.
        var temporary = Files.createDirectories(socket.getParent())
                .resolve("." + Integer.toHexString(new SecureRandom().nextInt()));
        var server = NettyServerBuilder.forAddress(UnixDomainSocketAddress.of(temporary))
                .channelFactory(CsiNodeServer::serverChannel).maxInboundMessageSize(MAX_REQUEST_BYTES)
                .maxConcurrentCallsPerConnection(MAX_CALLS_PER_CONNECTION).bossEventLoopGroup(eventLoop)
                .workerEventLoopGroup(eventLoop).executor(callExecutor).addServices(List.of(services)).build().start();
        Files.move(temporary, socket, StandardCopyOption.ATOMIC_MOVE);
        return server;
    }

    private static ServerChannel serverChannel() {
        var channel = new NioServerDomainSocketChannel();
        channel.pipeline().addLast(new ConnectionLimit());
        return channel;
    }

    /** Must precede this process's registration, because the kubelet forgets the driver when a registered socket disappears. */
    private void deleteOtherRegistrations() throws IOException {
        try (var sockets = Files.newDirectoryStream(Files.createDirectories(registrationSocket.getParent()),
                DRIVER + "-*.sock")) {
            for (var socket : sockets) {
                if (!socket.equals(registrationSocket)) {
                    Files.deleteIfExists(socket);
                }
            }
        }
    }

    /**
     * Makes the kubelet forget the driver. Otherwise it would try to register the driver after each of its restarts. Call this only
     * while no other agent can serve on this node.
     */
    public void deregister() throws IOException {
        Files.deleteIfExists(registrationSocket);
    }

    @Override
    public void close() {
        servers.forEach(Server::shutdownNow);
        callExecutor.shutdownNow();
        eventLoop.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
    }
}
