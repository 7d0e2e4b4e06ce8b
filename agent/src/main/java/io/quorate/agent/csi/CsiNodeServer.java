package io.quorate.agent.csi;

import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ServerCalls;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.socket.nio.NioServerDomainSocketChannel;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Where a kubelet asks before it starts a pod: it starts no container before all volumes are there, and the one of this plugin is
 * there as soon as the pod may run. In it is {@code epoch}, which storage can tell instances apart by.
 *
 * <p>Of CSI, as much as volumes that live with their pod need; all methods and fields have the numbers and names of its version 1.
 */
public final class CsiNodeServer implements AutoCloseable {

    /** As CSIDriver, and in pods. */
    static final String DRIVER = "quorate.io";

    private static final Logger LOG = LoggerFactory.getLogger(CsiNodeServer.class);
    private static final String POD_UID = "csi.storage.k8s.io/pod.uid";
    private static final Pattern POD = Pattern.compile("/pods/([^/]+)/volumes/");
    private static final String EPOCH = "epoch";
    private static final String HALF = ".epoch";

    private final String node;
    private final Path kubelet;
    private final StartGate gate;
    private final NioEventLoopGroup network = new NioEventLoopGroup(1);
    private final ExecutorService calls = Executors.newVirtualThreadPerTaskExecutor();
    private final List<Server> servers;

    private interface Answer {
        Message to(Message request) throws IOException, InterruptedException;
    }

    /**
     * Who listened on these sockets before is asked no more.
     *
     * @param kubelet the folder of the kubelet, which is the same for it and for this process
     */
    public CsiNodeServer(String node, Path kubelet, StartGate gate) throws IOException {
        this.node = node;
        this.kubelet = kubelet;
        this.gate = gate;
        var socket = kubelet.resolve("plugins/" + DRIVER + "/csi.sock");
        // The kubelet finds the second one, and there the way to the first.
        servers = List.of(serve(socket, identity(), volumes()),
                serve(kubelet.resolve("plugins_registry/" + DRIVER + "-reg.sock"), registration(socket)));
    }

    private static ServerServiceDefinition identity() {
        return service("csi.v1.Identity", List.of(
                new Method("GetPluginInfo", _ -> Message.EMPTY.with(1, DRIVER).with(2, "1")),
                new Method("GetPluginCapabilities", _ -> Message.EMPTY),
                new Method("Probe", _ -> Message.EMPTY)));
    }

    private ServerServiceDefinition volumes() {
        return service("csi.v1.Node", List.of(
                new Method("NodeGetInfo", _ -> Message.EMPTY.with(1, node)),
                new Method("NodeGetCapabilities", _ -> Message.EMPTY),
                new Method("NodePublishVolume", this::publish),
                new Method("NodeUnpublishVolume", this::unpublish)));
    }

    private static ServerServiceDefinition registration(Path socket) {
        return service("pluginregistration.Registration", List.of(
                new Method("GetInfo", _ -> Message.EMPTY.with(1, "CSIPlugin")
                        .with(2, DRIVER).with(3, socket.toString()).with(4, "1.0.0")),
                new Method("NotifyRegistrationStatus", status -> {
                    if (!status.yes(1)) {
                        LOG.error("the kubelet does not take the plugin: {}", status.text(2));
                    }
                    return Message.EMPTY;
                })));
    }

    private Message publish(Message request) throws IOException, InterruptedException {
        var pod = request.map(8).getOrDefault(POD_UID, "");
        if (pod.isEmpty()) {
            throw Status.INVALID_ARGUMENT.withDescription("no " + POD_UID + ": CSIDriver " + DRIVER
                    + " lacks podInfoOnMount: true; install the chart again").asRuntimeException();
        }
        var epoch = gate.awaitAdmission(pod);
        if (epoch.isEmpty()) {
            throw Status.UNAVAILABLE
                    .withDescription(gate.problem().orElse("its group may not run on this node yet"))
                    .asRuntimeException();
        }
        var volume = Files.createDirectories(volume(request, 4));
        // What a container has put there is not followed.
        var half = volume.resolve(HALF);
        Files.deleteIfExists(half);
        Files.writeString(half, epoch.getAsLong() + "\n", StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        Files.move(half, volume.resolve(EPOCH), StandardCopyOption.ATOMIC_MOVE);
        return Message.EMPTY;
    }

    /** It may be asked for again, when the folder is gone already. */
    private Message unpublish(Message request) throws IOException {
        var volume = volume(request, 2);
        Files.deleteIfExists(volume.resolve(HALF));
        Files.deleteIfExists(volume.resolve(EPOCH));
        Files.deleteIfExists(volume);
        var pod = POD.matcher(volume.toString());
        if (pod.find()) {
            gate.podTerminated(pod.group(1));
        }
        return Message.EMPTY;
    }

    /** Below the kubelet's folder, whatever it asks for. */
    private Path volume(Message request, int field) {
        var path = Path.of(request.text(field)).normalize();
        if (!path.startsWith(kubelet.resolve("pods"))) {
            throw Status.INVALID_ARGUMENT.withDescription("target_path \"" + path + "\" is not below " + kubelet
                    + "/pods: set agent.kubeletFolder to the kubelet's --root-dir").asRuntimeException();
        }
        return path;
    }

    private record Method(String name, Answer answer) {}

    private static ServerServiceDefinition service(String name, List<Method> methods) {
        var service = ServerServiceDefinition.builder(name);
        methods.forEach(m -> service.addMethod(descriptor(name + "/" + m.name()),
                ServerCalls.asyncUnaryCall((request, caller) -> {
                    try {
                        var answer = m.answer().to(request);
                        caller.onNext(answer);
                        caller.onCompleted();
                    } catch (StatusRuntimeException e) {
                        caller.onError(e);
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                        caller.onError(Status.UNAVAILABLE.withDescription("the agent ends").withCause(e).asException());
                    } catch (IOException e) {
                        LOG.error("{}: {}", m.name(), e.toString());
                        caller.onError(Status.INTERNAL.withDescription(e.toString()).withCause(e).asException());
                    }
                })));
        return service.build();
    }

    public static MethodDescriptor<Message, Message> descriptor(String name) {
        return MethodDescriptor.<Message, Message>newBuilder().setType(MethodDescriptor.MethodType.UNARY)
                .setFullMethodName(name).setRequestMarshaller(Message.FORMAT).setResponseMarshaller(Message.FORMAT)
                .build();
    }

    private Server serve(Path socket, ServerServiceDefinition... services) throws IOException {
        // When it ends, its own name goes, and not the one that a successor may have taken. Kubelets look at no hidden files.
        var own = Files.createDirectories(socket.getParent())
                .resolve("." + Integer.toHexString(new SecureRandom().nextInt()));
        var server = NettyServerBuilder.forAddress(UnixDomainSocketAddress.of(own))
                .channelType(NioServerDomainSocketChannel.class).bossEventLoopGroup(network)
                .workerEventLoopGroup(network).executor(calls).addServices(List.of(services)).build().start();
        Files.move(own, socket, StandardCopyOption.ATOMIC_MOVE);
        return server;
    }

    @Override
    public void close() {
        servers.forEach(Server::shutdownNow);
        calls.shutdownNow();
        network.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
    }
}
