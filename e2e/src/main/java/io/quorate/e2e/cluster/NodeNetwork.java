package io.quorate.e2e.cluster;

import io.quorate.e2e.process.Command;
import io.quorate.e2e.process.CommandFailed;
import io.quorate.e2e.process.Unmet;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A network of this machine for nodes that have namespaces of their own: a bridge, with an address for the control
 * plane; behind each node is one for its pods. It leads nowhere else. Everything of it has a name that begins with the
 * bridge's, and that tells the JVM whose it is: what a killed JVM has left is cleared away by the next.
 */
public final class NodeNetwork implements AutoCloseable {
    private static final String PREFIX = "qrt";
    private static final Path LINKS = Path.of("/sys/class/net");

    /** Nodes. */
    public static final int MOST = 9;

    private final NodePrograms programs;
    private final String bridge;
    private final String number;

    private NodeNetwork(NodePrograms programs, String bridge, String number) {
        this.programs = programs;
        this.bridge = bridge;
        this.number = number;
    }

    /** {@link Unmet} when this machine lets nobody make a bridge. */
    static synchronized void tryOut() {
        var name = PREFIX + "-" + Long.toHexString(ProcessHandle.current().pid());
        try {
            ip("link", "add", name, "type", "bridge");
            ip("link", "del", name);
        } catch (CommandFailed e) {
            throw new Unmet("real nodes need a bridge, which cannot be made here: " + e.stderr().strip());
        }
    }

    /** One JVM may have several networks at once. */
    public static synchronized NodeNetwork make(NodePrograms programs) {
        clearLeftOvers(programs);
        // For tests of network devices (RFC 2544): on no network that anybody uses.
        var taken = ip("-o", "addr");
        var number = IntStream.range(0, 256).mapToObj(Integer::toString)
                .filter(i -> !taken.contains("198.18." + i + ".")).findFirst()
                .orElseThrow(() -> new Unmet("198.18.0.0/16 is taken on this machine"));
        var network = new NodeNetwork(programs, unusedBridgeName(), number);
        ip("link", "add", network.bridge, "address", "02:51:52:54:00:fe", "type", "bridge");
        ip("addr", "add", network.address() + "/24", "dev", network.bridge);
        network.clusterIps().forEach(address -> ip("addr", "add", address + "/24", "dev", network.bridge));
        ip("link", "set", network.bridge, "up");
        return network;
    }

    /** The prefix, this JVM's process id in hex, and a letter that is not a hex digit. */
    private static String unusedBridgeName() {
        return IntStream.rangeClosed('g', 'z')
                .mapToObj(letter -> PREFIX + Long.toHexString(ProcessHandle.current().pid()) + (char) letter)
                .filter(name -> !Files.exists(LINKS.resolve(name))).findFirst()
                .orElseThrow(() -> new Unmet("this process already has 20 networks of real nodes: close one"));
    }

    /** Where nodes find the control plane, and pods: it is the first of {@link #services}. */
    public String address() {
        return "198.18." + number + ".1";
    }

    /** Where Services have their addresses; nobody serves them but the API server. */
    String services() {
        return "198.18." + number + ".0/29";
    }

    /** Returns the addresses that a new Service can get. They belong to this machine, so that a test can serve them. */
    public List<String> clusterIps() {
        return IntStream.rangeClosed(2, 6).mapToObj(host -> "198.18." + number + "." + host).toList();
    }

    /** Returns the range of cluster IPs for nodes that run kube-proxy. */
    public String proxiedServices() {
        return "198.19." + number + ".192/26";
    }

    /** Returns the address of the Service {@code kubernetes}, which is the first of {@link #proxiedServices}. */
    public String kubernetesService() {
        return "198.19." + number + ".193";
    }

    /** @param node 1 to 9 */
    public String address(int node) { return "198.18." + number + "." + (10 + node); }

    /** Where the pods of a node have their addresses. */
    public String pods(int node) {
        return "198.19." + number + "." + 16 * node + "/28";
    }

    /** The machine's end of a node's link; its control group has the same name. */
    public String link(int number) {
        return bridge + "-" + number;
    }

    public String bridge() { return bridge; }

    public static String ip(String... args) { return run("ip", args); }

    /** Our program, on this machine. */
    public static void node(NodePrograms programs, String... args) {
        run(programs.node().toString(), args);
    }

    // Also in an interrupted thread: that is when all has to be taken away.
    private static String run(String program, String... args) {
        var interrupted = Thread.interrupted();
        try {
            return Command.run(Stream.concat(Stream.of(program), Stream.of(args)).toList(), Map.of());
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private static void clearLeftOvers(NodePrograms programs) {
        try (var links = Files.list(LINKS)) {
            links.map(link -> link.getFileName().toString()).filter(name -> name.matches(PREFIX + "[0-9a-f]+[g-z]"))
                    .filter(NodeNetwork::left).toList().forEach(bridge -> clear(programs, bridge));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Whether the JVM whose bridge it is has ended; another program may have its process id by now. */
    private static boolean left(String bridge) {
        var owner = ProcessHandle.of(Long.parseLong(bridge.substring(PREFIX.length(), bridge.length() - 1), 16));
        return owner.flatMap(process -> process.info().command()).filter(command -> command.endsWith("java")).isEmpty();
    }

    // The nodes' ends of the links go with the nodes, and so do the links.
    private static void clear(NodePrograms programs, String bridge) {
        node(programs, "remove", bridge + "-*");
        ip("link", "del", bridge);
    }

    @Override
    public void close() {
        synchronized (NodeNetwork.class) {
            clear(programs, bridge);
        }
    }
}
