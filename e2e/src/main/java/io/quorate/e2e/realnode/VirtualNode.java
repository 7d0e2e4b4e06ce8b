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
 * A node that runs in a virtual machine, with its own kernel and clock, systemd, and cgroup v2. It is emulated, and about
 * ten times slower than a {@link RealNode}.
 */
public final class VirtualNode implements AutoCloseable {

    /** The path of the guest's softdog. Real nodes can have a test watchdog at the same path. */
    public static final String WATCHDOG = "/run/watchdog";

    private static final Duration READY_TIMEOUT = Duration.ofMinutes(5);
    /** A MAC address that no machine has. */
    private static final String NOBODY = "02:51:52:54:00:ff";

    private final ControlPlane plane;
    private final NodeNetwork network;
    private final NodePrograms programs;
    private final VirtualMachine machine;
    private final int number;
    private final NodeFiles files;
    private ChildProcess process;

    /**
     * Creates a node that is powered off.
     *
     * @param number the node's number, from 1 to 9
     */
    public VirtualNode(ControlPlane plane, NodeNetwork network, NodePrograms programs, VirtualMachine machine,
            int number) {
        this.plane = plane;
        this.network = network;
        this.programs = programs;
        this.machine = machine;
        this.number = number;
        files = new NodeFiles(plane.dir().resolve("n" + number), programs, network.pods(number), true,
                NodeProfile.EMULATED);
    }

    public String name() { return "n" + number; }

    /** Makes systemd run a program from the next boot on. Its output goes to the node's log of that name. */
    public void addService(String name, String... command) {
        try {
            Files.writeString(Files.createDirectories(files.dir().resolve("services")).resolve(name),
                    String.join(" ", command));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Powers the machine on, without waiting until the node is Ready. Only the first boot loads the images and connects the link. */
    public void boot(Path... images) {
        var disk = files.dir().resolve("disk.img");
        var startScript = files.dir().resolve("begin.sh");
        var link = network.link(number);
        if (files.write()) {
            createDisk(disk, Stream.concat(Stream.of(files.image()), Stream.of(images)).toList());
            writeStartScript(startScript);
            NodeNetwork.ip("tuntap", "add", "dev", link, "mode", "tap");
            NodeNetwork.ip("link", "set", link, "master", network.bridge(), "up");
            NodeNetwork.ip("route", "replace", network.pods(number), "via", network.address(number));
        }
        process = ChildProcess.start("machine-" + name(), machine.command(plane.dir(), startScript, disk,
                files.dir().resolve("log"), monitor(), link, "02:51:52:54:00:0" + number), Map.of(),
                plane.log("machine-" + name()));
    }

    /** Loses whatever the guest has not written to its disk. */
    public void powerOff() { process.kill(); }

    /** Returns false after a power cut, and also after a reset, which ends QEMU. */
    public boolean running() {
        return process.alive();
    }

    /** Returns what the kernel and systemd have printed during the last boot. */
    public String console() {
        return read(files.dir().resolve("log/console.log"));
    }

    /** Returns the logs of the containers with this name. They are written to the host at once, so a reset loses no line. */
    public String logsOf(String container) {
        try (var paths = Files.walk(files.dir().resolve("log/pods"))) {
            return paths.filter(path -> path.getParent().endsWith(container)).sorted().map(VirtualNode::read)
                    .collect(Collectors.joining());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String read(Path log) {
        try {
            return Files.readString(log, StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits until the node is Ready under the ID of the current boot. */
    public void awaitReady() {
        var bootId = shell("cat /proc/sys/kernel/random/boot_id").strip();
        Awaitility.await("virtual machine " + name() + " is Ready").atMost(READY_TIMEOUT)
                .pollInterval(Duration.ofSeconds(1))
                .ignoreExceptions().until(() -> {
                    process.mustBeAlive();
                    var status = plane.client().nodes().withName(name()).get().getStatus();
                    return status.getNodeInfo().getBootID().equals(bootId) && status.getConditions().stream()
                            .anyMatch(c -> c.getType().equals("Ready") && c.getStatus().equals("True"));
                });
    }

    /** Waits until the kubelet has registered the agent's CSI driver. After failed attempts, it backs off for up to two minutes. */
    public void awaitCsiDriver() {
        var log = files.dir().resolve("log/kubelet.log");
        Awaitility.await("the kubelet of " + name() + " has registered the CSI driver").atMost(READY_TIMEOUT)
                .pollInterval(Duration.ofSeconds(1)).until(() -> read(log),
                        text -> text.lastIndexOf("Register new plugin with name: quorate.io") > Math
                                .max(text.lastIndexOf("Kubelet version"), text.lastIndexOf("RegisterPlugin error")));
    }

    public void linkDown() { NodeNetwork.ip("link", "set", network.link(number), "down"); }

    public void linkUp() { NodeNetwork.ip("link", "set", network.link(number), "up"); }

    /** Makes the machine's packets get lost until {@link #unmute}, except those for this server. */
    public void muteExceptFor(RealNode server) {
        shell(Stream.concat(Stream.of(network.address()), otherNodes().mapToObj(network::address))
                .filter(address -> !address.equals(server.address()))
                .map(address -> "neigh replace " + address + " lladdr " + NOBODY + " dev eth0 nud permanent\n")
                .collect(Collectors.joining("", "ip -batch - <<END\n", "END")));
    }

    public void unmute() { shell("ip neigh flush dev eth0 nud permanent"); }

    private IntStream otherNodes() {
        return IntStream.rangeClosed(1, NodeNetwork.MOST).filter(other -> other != number);
    }

    /** Pauses the whole machine, including its clock. */
    public void pause() { sendToMonitor("stop"); }

    public void resume() { sendToMonitor("cont"); }

    private void sendToMonitor(String command) {
        try (var channel = SocketChannel.open(UnixDomainSocketAddress.of(monitor()))) {
            channel.write(ByteBuffer.wrap((command + "\n").getBytes(StandardCharsets.UTF_8)));
            channel.shutdownOutput();
            Channels.newInputStream(channel).readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Path monitor() { return files.dir().resolve("monitor.sock"); }

    /** Returns whether the guest still has a cgroup for the pod with this UID. */
    public boolean hasCgroupOf(String podUid) {
        return shell("find /sys/fs/cgroup/kubepods.slice -maxdepth 2 -type d").contains(podUid.replace('-', '_'));
    }

    /** Runs a short shell script in the guest, once that has booted, and returns its output. It needs no network. */
    public String shell(String script) {
        var dir = files.dir();
        try {
            var command = Files.move(Files.writeString(dir.resolve("command.new"), script), dir.resolve("command"));
            Awaitility.await("virtual machine " + name() + " has run " + script).atMost(READY_TIMEOUT).until(() -> {
                process.mustBeAlive();
                return !Files.exists(command);
            });
            var output = Files.readString(dir.resolve("output"));
            if (!Files.readString(dir.resolve("status")).strip().equals("0")) {
                throw new IllegalStateException(script + " has failed in " + name() + ": " + output);
            }
            return output;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Creates the machine's disk with the images already unpacked, which is much faster on the host. */
    private void createDisk(Path disk, List<Path> images) {
        var content = files.dir().resolve("disk");
        var socket = files.dir().resolve("images.sock");
        var config = files.dir().resolve("images.toml");
        try {
            Files.createDirectories(content.resolve("log"));
            Files.writeString(config, """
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
                List.of(programs.containerd().toString(), "-c", config.toString()), Map.of(), plane.log("images"));
        try {
            Awaitility.await("containerd has created its socket").until(() -> Files.exists(socket));
            images.forEach(image -> run(programs.containerd().resolveSibling("ctr").toString(), "-a", socket.toString(),
                    "-n", "k8s.io", "images", "import", "--local", "--snapshotter", "overlayfs", image.toString()));
        } finally {
            containerd.stop(Duration.ofSeconds(5));
        }
        run("/usr/sbin/mkfs.ext4", "-q", "-d", content.toString(), disk.toString(), "8G");
        run("rm", "-r", content.toString());
    }

    private static void run(String... command) { Command.run(List.of(command), Map.of()); }

    /** Writes the guest's start script, preceded by the variables that it needs. */
    private void writeStartScript(Path startScript) {
        var routes = otherNodes()
                .mapToObj(other -> network.pods(other) + "," + network.address(other)).collect(Collectors.joining(" "));
        var variables = Map.of("DIR", files.dir(), "NAME", name(), "ADDRESS", network.address(number), "GATEWAY",
                network.address(), "ROUTES", routes, "SYSTEMD", VirtualMachine.SYSTEMD, "WATCHDOG", WATCHDOG,
                "CONTAINERD",
                programs.containerd().getParent(), "KUBELET", programs.kubelet(), "KUBECONFIG",
                plane.kubeconfig("system:node:" + name()));
        try {
            Files.writeString(startScript,
                    variables.entrySet().stream().map(e -> e.getKey() + "='" + e.getValue() + "'\n")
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
