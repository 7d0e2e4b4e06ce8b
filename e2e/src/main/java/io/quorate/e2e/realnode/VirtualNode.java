package io.quorate.e2e.realnode;

import io.quorate.e2e.cluster.ControlPlane;
import io.quorate.e2e.cluster.NodeNetwork;
import io.quorate.e2e.cluster.NodePrograms;
import io.quorate.e2e.process.ChildProcess;
import io.quorate.e2e.process.Command;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/**
 * A node that is a virtual machine: it has a kernel and a clock of its own, and its control groups are of version 2. It is
 * emulated, and some ten times slower than a {@link RealNode}.
 */
public final class VirtualNode implements AutoCloseable {

    private static final Duration READY = Duration.ofMinutes(5);

    private final ControlPlane plane;
    private final NodeNetwork network;
    private final NodePrograms programs;
    private final VirtualMachine machine;
    private final int number;
    private final NodeFiles files;
    private ChildProcess process;

    /**
     * It is off.
     *
     * @param number
     *            1 to 9
     */
    public VirtualNode(ControlPlane plane, NodeNetwork network, NodePrograms programs, VirtualMachine machine,
            int number) {
        this.plane = plane;
        this.network = network;
        this.programs = programs;
        this.machine = machine;
        this.number = number;
        files = new NodeFiles(plane.dir().resolve("n" + number), programs, network.pods(number));
    }

    public String name() { return "n" + number; }

    /** Switches it on. It is not ready yet. */
    public void boot(Path... images) {
        var disk = files.dir().resolve("disk.img");
        var begin = files.dir().resolve("begin.sh");
        if (files.write()) {
            fill(disk, Stream.concat(Stream.of(files.image()), Stream.of(images)).toList());
            write(begin);
        }
        var link = network.link(number);
        NodeNetwork.ip("tuntap", "add", "dev", link, "mode", "tap");
        NodeNetwork.ip("link", "set", link, "master", network.bridge(), "up");
        NodeNetwork.ip("route", "replace", network.pods(number), "via", network.address(number));
        process = ChildProcess.start("machine-" + name(), machine.command(plane.dir(), begin, disk,
                files.dir().resolve("log"), monitor(), link, "02:51:52:54:00:0" + number), Map.of(),
                plane.log("machine-" + name()));
    }

    public void awaitReady() {
        Awaitility.await("virtual machine " + name() + " is Ready").atMost(READY).pollInterval(Duration.ofSeconds(1))
                .ignoreExceptions().until(() -> {
                    process.mustBeAlive();
                    return plane.client().nodes().withName(name()).get().getStatus().getConditions().stream()
                            .anyMatch(c -> c.getType().equals("Ready") && c.getStatus().equals("True"));
                });
    }

    public void linkDown() { NodeNetwork.ip("link", "set", network.link(number), "down"); }

    public void linkUp() { NodeNetwork.ip("link", "set", network.link(number), "up"); }

    /** All of it stands still, and its clock too. */
    public void pause() { tell("stop"); }

    public void resume() { tell("cont"); }

    private void tell(String command) {
        try (var channel = SocketChannel.open(UnixDomainSocketAddress.of(monitor()))) {
            channel.write(ByteBuffer.wrap((command + "\n").getBytes(StandardCharsets.UTF_8)));
            channel.shutdownOutput();
            Channels.newInputStream(channel).readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Path monitor() { return files.dir().resolve("monitor.sock"); }

    /** Whether its kernel still has processes, or room for them, of a pod. */
    public boolean keeps(String pod) {
        try {
            return Files.readString(files.dir().resolve("log/pods")).contains(pod);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Makes its disk, with the images: here they are unpacked quickly. */
    private void fill(Path disk, List<Path> images) {
        var content = files.dir().resolve("disk");
        var socket = files.dir().resolve("images.sock");
        var settings = files.dir().resolve("images.toml");
        try {
            Files.createDirectories(content.resolve("log"));
            Files.writeString(settings, """
                    version = 3
                    root = "%s/lib/containerd"
                    state = "%s/images"
                    disabled_plugins = ["io.containerd.grpc.v1.cri"]
                    [grpc]
                      address = "%s"
                    """.formatted(content, files.dir(), socket));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        var containerd = ChildProcess.start("images",
                List.of(programs.containerd().toString(), "-c", settings.toString()), Map.of(), plane.log("images"));
        try {
            Awaitility.await("containerd answers").until(() -> Files.exists(socket));
            images.forEach(image -> run(programs.containerd().resolveSibling("ctr").toString(), "-a", socket.toString(),
                    "-n", "k8s.io", "images", "import", "--local", "--snapshotter", "native", image.toString()));
        } finally {
            containerd.stop(Duration.ofSeconds(5));
        }
        run("/usr/sbin/mkfs.ext4", "-q", "-d", content.toString(), disk.toString(), "8G");
        run("rm", "-r", content.toString());
    }

    private static void run(String... command) { Command.run(List.of(command), Map.of()); }

    /** The script that makes a node of the machine knows these by name. */
    private void write(Path begin) {
        var routes = IntStream.rangeClosed(1, NodeNetwork.MOST).filter(other -> other != number)
                .mapToObj(other -> network.pods(other) + "," + network.address(other)).collect(Collectors.joining(" "));
        var known = Map.of("DIR", files.dir(), "NAME", name(), "ADDRESS", network.address(number), "GATEWAY",
                network.address(), "ROUTES", routes, "SOCKET", NodeFiles.SOCKET, "CONTAINERD",
                programs.containerd().getParent(), "KUBELET", programs.kubelet(), "KUBECONFIG",
                plane.kubeconfig("system:node:" + name()));
        try {
            Files.writeString(begin, known.entrySet().stream().map(e -> e.getKey() + "='" + e.getValue() + "'\n")
                    .collect(Collectors.joining()) + NodeFiles.template("begin.sh"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        if (process != null) {
            linkDown();
            process.kill();
            NodeNetwork.ip("link", "del", network.link(number));
        }
    }
}
