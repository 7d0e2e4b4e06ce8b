package io.quorate.e2e.realnode;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.e2e.cluster.ControlPlane;
import io.quorate.e2e.cluster.NodeNetwork;
import io.quorate.e2e.cluster.NodePrograms;
import io.quorate.e2e.process.ChildProcess;
import io.quorate.e2e.process.Command;
import io.quorate.e2e.process.CommandFailed;
import io.quorate.json.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;

/**
 * A node with a real kubelet, containerd and runc, in namespaces of this machine: containers really run on it. It can be
 * cut off, frozen, switched off and on, and its parts can be killed. Its disk outlasts a boot, which changes the boot id.
 */
public final class RealNode implements AutoCloseable {
    /** The one image there is: our own program, as pause and as a workload. */
    public static final String IMAGE = "quorate.test/node:1";

    /** After an outage of the API server, a kubelet can back off for a minute before it watches again. */
    private static final Duration READY = Duration.ofMinutes(3);
    private static final String SOCKET = NodeFiles.SOCKET;
    // Nobody's: what is sent there is lost on the way, and its sender is told nothing.
    private static final String NOBODY = "02:51:52:54:00:ff";

    private final ControlPlane plane;
    private final NodeNetwork network;
    private final NodePrograms programs;
    private final int number;
    private final Path dir;
    private final NodeFiles files;
    private final NodeInit init;
    private final List<Runnable> bootActions = new ArrayList<>();
    private final List<Runnable> powerOffActions = new ArrayList<>();
    private Optional<String> apiServer = Optional.empty();
    // A watchdog resets and boots the node from a thread of its own.
    private volatile String bootId = "";
    private volatile ChildProcess process;
    /** Whether {@link #linkDown} is in effect. */
    private boolean cut;

    /**
     * A node that is not there yet: see {@link #boot}. The control plane has to let {@code n1} to {@code n9} log in.
     *
     * @param number
     *            1 to 9
     */
    public RealNode(ControlPlane plane, NodeNetwork network, NodePrograms programs, int number) {
        this(plane, network, programs, number, NodeProfile.QUICK);
    }

    public RealNode(ControlPlane plane, NodeNetwork network, NodePrograms programs, int number, NodeProfile profile) {
        this.plane = plane;
        this.network = network;
        this.programs = programs;
        this.number = number;
        dir = plane.dir().resolve(name());
        files = new NodeFiles(dir, programs, network.pods(number), false, profile);
        init = new NodeInit(dir.resolve("init.sock"));
    }

    public String name() { return "n" + number; }

    /** The machine's end of the node's link. */
    public String link() { return network.link(number); }

    /** Of the last boot; "" before the first. */
    public String bootId() { return bootId; }

    public boolean running() {
        var current = process;
        return current != null && current.alive();
    }

    public String address() { return network.address(number); }

    /** Runs an action during each boot, when the node has its network and before its kubelet starts. */
    public void onBoot(Runnable action) {
        bootActions.add(action);
    }

    /** Runs an action during each power cut, when the node has lost its network and before its processes are killed. */
    public void onPowerOff(Runnable action) {
        powerOffActions.add(action);
    }

    /** Makes the kubelet and kube-proxy use the API server at this address. */
    public void useApiServer(String address) {
        apiServer = Optional.of(address);
    }

    private Path kubeconfig(String user) {
        return apiServer.map(address -> plane.kubeconfig(user, address)).orElseGet(() -> plane.kubeconfig(user));
    }

    // Power.

    /** Switches the node on, and starts containerd and kubelet. */
    public synchronized void boot() {
        if (running()) {
            throw new IllegalStateException("node " + name() + " is already running: call powerOff() first");
        }
        bootId = UUID.randomUUID().toString();
        var first = files.write();
        init.forget();
        var environment = new HashMap<>(Map.of("PATH", programs.containerd().getParent() + ":" + System.getenv("PATH"),
                "HOME", dir.toString()));
        if (files.profile() == NodeProfile.QUICK) {
            environment.putAll(Map.of("HTTP2_READ_IDLE_TIMEOUT_SECONDS", "4", "HTTP2_PING_TIMEOUT_SECONDS", "2"));
        }
        process = ChildProcess.start("node-" + name(),
                List.of(programs.node().toString(), "boot", network.link(number), name(), dir.toString(), bootId),
                environment,
                plane.log("node-" + name()));
        await("its first process", () -> init.run("/bin/true"));
        connect();
        bootActions.forEach(Runnable::run);
        if (files.profile() == NodeProfile.BARE) {
            return;
        }
        startContainerd();
        if (first) {
            load(files.image());
        }
        startKubelet();
        if (files.profile() != NodeProfile.QUICK) {
            startKubeProxy();
        }
    }

    public void restartKubeProxy() {
        init.kill("kube-proxy");
        startKubeProxy();
    }

    private void startKubeProxy() {
        // Without this route, packets for a Service would leave the node until kube-proxy has written its rules.
        init.run(ip(), "route", "replace", network.proxiedServices(), "dev", "eth0");
        // The conntrack settings belong to the whole machine, so kube-proxy must not change them.
        init.start("kube-proxy", List.of(NodePrograms.kubeProxy().toString(), "--kubeconfig=" + kubeconfig("admin"),
                "--hostname-override=" + name(), "--proxy-mode=nftables", "--oom-score-adj=0",
                "--conntrack-max-per-core=0",
                "--conntrack-tcp-timeout-established=0", "--conntrack-tcp-timeout-close-wait=0"));
    }

    /** At once: the link is dead first, so nobody hears the end of it. Nothing of the node runs any more on return. */
    public synchronized void powerOff() {
        reset();
        cut = false;
    }

    /** Like {@link #powerOff}, but a link that was down stays down after the next boot. */
    public synchronized void reset() {
        if (process == null) {
            return;
        }
        if (Files.exists(Path.of("/sys/class/net", network.link(number)))) {
            NodeNetwork.ip("link", "set", network.link(number), "down");
        }
        powerOffActions.forEach(Runnable::run);
        process.kill();
        process = null;
        NodeNetwork.node(programs, "remove", network.link(number));
        try {
            NodeNetwork.ip("link", "del", network.link(number));
        } catch (CommandFailed e) {
            // The kernel removes the link with the node's network namespace, at some moment.
            if (Files.exists(Path.of("/sys/class/net", network.link(number)))) {
                throw e;
            }
        }
    }

    /** As {@code poweroff} does: each process is asked to end, and has its time. */
    public void shutDown() {
        killKubelet();
        killContainerd();
        shell("kill -TERM -1; for second in $(seq 60); do pgrep -f [i]o.quorate.agent.Main || exit 0; sleep 1; done");
        powerOff();
    }

    /** Halts everything in the node at once. */
    public void freeze() {
        NodeNetwork.node(programs, "freeze", network.link(number));
    }

    public void thaw() { NodeNetwork.node(programs, "thaw", network.link(number)); }

    // The network.

    public void linkDown() { setCut(true); }

    public void linkUp() { setCut(false); }

    private synchronized void setCut(boolean isCut) {
        cut = isCut;
        if (process != null) {
            NodeNetwork.ip("link", "set", network.link(number), cut ? "down" : "up");
        }
    }

    /** Has it know another machine by name, up to its next boot. */
    public void knows(String name, String address) {
        try {
            var hosts = Files.writeString(dir.resolve("hosts"), "127.0.0.1 localhost\n" + address + " " + name + "\n");
            init.run(Command.onPath("mount").orElseThrow().toString(), "--bind", hosts.toString(), "/etc/hosts");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** From now on nobody hears the node; it hears everybody. */
    public void mute() { mute(network.address()); }

    /** From now on another node does not hear it. */
    public void muteFor(int other) { mute(network.address(other)); }

    private void mute(String address) {
        init.run(ip(), "neigh", "replace", address, "lladdr", NOBODY, "dev", "eth0", "nud", "permanent");
    }

    public void unmute() { init.run(ip(), "neigh", "flush", "dev", "eth0", "nud", "permanent"); }

    /** From now on the node hears nothing of the control plane; what it sends arrives. */
    public void deafen() {
        NodeNetwork.ip("neigh", "replace", network.address(number), "lladdr", NOBODY, "dev", network.bridge(), "nud",
                "permanent");
    }

    public void undeafen() {
        NodeNetwork.ip("neigh", "flush", "to", network.address(number), "dev", network.bridge(), "nud", "permanent");
    }

    // Its parts.

    public void killKubelet() { init.kill("kubelet"); }

    /** The containers and their shims go on. */
    public void killContainerd() { init.kill("containerd"); }

    public void startKubeletAnew() {
        killKubelet();
        startKubelet();
    }

    public void startContainerdAnew() {
        killContainerd();
        startContainerd();
    }

    /** @param starts false to make every new container fail, until the next boot or repair; running containers are not affected */
    public void setStartsContainers(boolean starts) {
        shell((starts ? "rm -f" : "touch") + " /run/no-new-containers");
    }

    /** Sends a signal to whatever runs there with these words in its command. */
    public void signal(String signal, String words) {
        init.run(Command.onPath("pkill").orElseThrow().toString(), "-" + signal, "-f", words);
    }

    /** Its agent begins anew, and finds nothing of what it has kept: as after the machine was installed again. */
    public void forget() {
        signal("STOP", "io.quorate.agent.Main");
        shell("rm -r /var/lib/quorate/state");
        signal("KILL", "io.quorate.agent.Main");
    }

    /** Its agent begins anew on a small disk of its own, with all that it has kept. */
    public void separateAgentsDisk() {
        signal("STOP", "io.quorate.agent.Main");
        shell("cp -a /var/lib/quorate /var/lib/kept && mount -t tmpfs -o size=2m tmpfs /var/lib/quorate"
                + " && cp -a /var/lib/kept/. /var/lib/quorate && rm -r /var/lib/kept");
        signal("KILL", "io.quorate.agent.Main");
    }

    /** Only once that disk is separate. */
    public void fillAgentsDisk() {
        shell("mountpoint -q /var/lib/quorate && dd if=/dev/zero of=/var/lib/quorate/rest bs=4k; test -s /var/lib/quorate/rest");
    }

    /** Nothing more fits into the node's memory disk, where its programs keep what does not outlast a boot. */
    public void fillRun() {
        shell("mount -o remount,size=$(df -k --output=used /run | tail -1 | tr -d ' ')k /run");
    }

    private void makeRoom() { shell("mount -o remount,size=50% /run; rm -f /var/lib/quorate/rest"); }

    /** Runs a short shell command on the node, and returns its output. */
    public String shell(String command) {
        return run("/bin/sh", "-c", command);
    }

    /** Runs a short program on the node, and returns its output. */
    public String run(String... command) {
        return init.run(command);
    }

    /** A process that no kubelet knows of. */
    public void startByHand(String command) {
        init.start("by-hand", List.of("/bin/sh", "-c", command));
    }

    /** Starts a program that keeps running. Its output goes to the node's log of that name. */
    public void start(String name, String... command) {
        init.start(name, List.of(command));
    }

    /** Kills a program that {@link #start} has started. */
    public void kill(String name) { init.kill(name); }

    public void killByHand() { init.kill("by-hand"); }

    public void startContainerd() {
        init.start("containerd", List.of(programs.containerd().toString(), "-c", dir + "/containerd.toml"));
        await("its containerd", () -> init.run(ctr(), "-a", SOCKET, "version"));
    }

    public void startKubelet() {
        init.start("kubelet",
                List.of(programs.kubelet().toString(), "--config=" + dir.resolve("kubelet.yaml"),
                        "--kubeconfig=" + kubeconfig("system:node:" + name()), "--hostname-override=" + name(),
                        "--node-ip=" + network.address(number)));
    }

    /** What all containers of that name have written there, whatever has become of their pods. */
    public String said(String container) {
        try (var files = Files.walk(dir.resolve("disk/var/log/pods"))) {
            var text = new StringBuilder();
            for (var log : files.filter(f -> f.getParent().endsWith(container) && Files.isRegularFile(f)).toList()) {
                text.append(Files.readString(log));
            }
            return text.toString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns whether a container of that name has logged the text after a time. */
    public boolean hasSaidSince(String container, String text, Instant time) {
        // The container runtime begins each line with its time.
        return said(container).lines().filter(line -> line.contains(text))
                .anyMatch(line -> OffsetDateTime.parse(line.substring(0, line.indexOf(' '))).toInstant().isAfter(time));
    }

    /** Nodes that its agent has given its vote to last, for one group or another, as its disk says. */
    public Set<String> votes() {
        try (var files = Files.walk(dir.resolve("disk/var/lib/quorate/state"))) {
            var nodes = new TreeSet<String>();
            for (var file : files.filter(Files::isRegularFile).toList()) {
                nodes.add(Json.read(Files.readString(file), new TypeReference<JsonNode>() {
                }).path("holder").path("node").asText());
            }
            return nodes;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Has it an image, as if it had been pulled. */
    public void load(Path image) {
        init.run(ctr(), "-a", SOCKET, "-n", "k8s.io", "images", "import", "--local", "--snapshotter", "native",
                image.toString());
    }

    /** Whether its kernel still has processes, or room for them, of a pod. */
    public boolean keeps(String pod) {
        var groups = Path.of("/sys/fs/cgroup/freezer", network.link(number));
        try (var below = Files.walk(groups)) {
            return below.anyMatch(f -> f.getFileName().toString().contains(pod));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Undoes whatever was done to it. */
    public void repair() {
        undoFaults();
        awaitReady();
    }

    private synchronized void undoFaults() {
        if (!running()) {
            cut = false;
            boot();
        } else {
            thaw();
            linkUp();
            unmute();
            undeafen();
            makeRoom();
            setStartsContainers(true);
            startContainerd();
            startKubelet();
        }
    }

    /** Waits until the node reports Ready under its boot id. */
    public void awaitReady() {
        Awaitility.await("node " + name() + " is Ready").atMost(READY).pollInterval(Duration.ofMillis(100))
                .ignoreExceptions().until(() -> {
                    var status = plane.client().nodes().withName(name()).get().getStatus();
                    return status.getNodeInfo().getBootID().equals(bootId) && status.getConditions().stream()
                            .anyMatch(c -> c.getType().equals("Ready") && c.getStatus().equals("True"));
                });
    }

    /** Switches it off. The Node object and the disk stay. */
    @Override
    public void close() {
        powerOff();
        copyLogs(dir.resolve("log"));
        copyLogs(dir.resolve("disk/var/log/pods"));
    }

    /** Copies logs to the control plane's log directory, which is all that a failed benchmark or demo keeps. */
    private void copyLogs(Path source) {
        if (!Files.exists(source)) {
            return;
        }
        try (var paths = Files.walk(source)) {
            for (var log : paths.filter(Files::isRegularFile).toList()) {
                var copy = plane.dir().resolve("log").resolve(name()).resolve(source.relativize(log));
                Files.createDirectories(copy.getParent());
                Files.copy(log, copy, StandardCopyOption.REPLACE_EXISTING);
            }
        } catch (IOException | UncheckedIOException e) {
            System.err.println("Cannot copy the logs of node " + name() + ": " + e);
        }
    }

    private void connect() {
        var inside = ProcessHandle.of(process.pid()).flatMap(boot -> boot.children().findFirst()).orElseThrow().pid();
        var link = network.link(number);
        NodeNetwork.ip("link", "add", link, "type", "veth", "peer", "name", "eth0", "address",
                "02:51:52:54:00:0" + number, "netns", String.valueOf(inside));
        NodeNetwork.ip("link", "set", link, "master", network.bridge(), cut ? "down" : "up");
        NodeNetwork.ip("route", "replace", network.pods(number), "via", network.address(number));
        init.run(ip(), "link", "set", "lo", "up");
        init.run(ip(), "addr", "add", network.address(number) + "/24", "dev", "eth0");
        init.run(ip(), "link", "set", "eth0", "up");
        init.run(ip(), "route", "add", "default", "via", network.address());
        // Nodes reach each other's pods, as Kubernetes wants it.
        IntStream.rangeClosed(1, NodeNetwork.MOST).filter(other -> other != number).forEach(
                other -> init.run(ip(), "route", "add", network.pods(other), "via", network.address(other)));
    }

    private void await(String what, Runnable works) {
        Awaitility.await(what + " answers in node " + name()).atMost(READY).pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(50)).ignoreExceptions().until(() -> {
                    process.mustBeAlive();
                    works.run();
                    return true;
                });
    }

    private String ctr() { return programs.containerd().resolveSibling("ctr").toString(); }

    private static String ip() { return Command.onPath("ip").orElseThrow().toString(); }
}
