package io.quorate.e2e.stacked;

import io.quorate.e2e.cluster.ClusterWait;
import io.quorate.e2e.realnode.RealNode;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;

/**
 * Chooses the API servers of the operators' open connections. It resets them while the Service {@code kubernetes} leads to one API server
 * only. Afterwards the Service distributes new connections as usual.
 *
 * @param service the address of that Service
 * @param operators the addresses of the operators' pods
 */
public record OperatorConnections(List<RealNode> nodes, String service, List<String> operators) {
    /** A replica has at least this many watches. */
    private static final int WATCHES = 15;
    /** A replica sends a request every second, but nothing on a watch. */
    private static final Duration REQUEST_GAP = Duration.ofSeconds(3);
    private static final Pattern SOCKET = Pattern.compile("(?m)^\\d+\\s+\\d+\\s+\\S+\\s+(\\S+)(?:.* lastrcv:(\\d+))?");

    /** The connections that end at the node that will fail. */
    public enum Lost {
        ALL, WATCHES, REQUESTS,
        /** Each with a chance of one in three. */
        RANDOM, NONE
    }

    private record Connection(RealNode server, String peer, Duration idle) {}

    public void place(Lost lost, RealNode failing) {
        var survivor = nodes.stream().filter(node -> !node.equals(failing)).findFirst().orElseThrow();
        switch (lost) {
            case ALL -> whileRoutedTo(failing, this::reconnectAll);
            case NONE -> whileRoutedTo(survivor, this::reconnectAll);
            case RANDOM -> reconnectAll();
            case WATCHES -> split(failing, survivor);
            case REQUESTS -> split(survivor, failing);
        }
    }

    /** Returns how many connections of all operators end at the node. */
    public long countOn(RealNode node) {
        return operators.stream().flatMap(pod -> connections(pod).stream()).filter(c -> c.server().equals(node))
                .count();
    }

    private void split(RealNode watches, RealNode requests) {
        whileRoutedTo(watches, this::reconnectAll);
        Awaitility.await().pollDelay(REQUEST_GAP).until(() -> true);
        whileRoutedTo(requests,
                () -> operators.forEach(pod -> ClusterWait.until("the requests have moved", () -> {
                    var busy = connections(pod).stream().filter(c -> c.idle().compareTo(REQUEST_GAP) < 0).toList();
                    var misplaced = busy.stream().filter(c -> !c.server().equals(requests)).toList();
                    misplaced.forEach(c -> c.server().shell("ss -K dst " + c.peer()));
                    return !busy.isEmpty() && misplaced.isEmpty();
                })));
    }

    private void reconnectAll() {
        operators.forEach(pod -> nodes.forEach(node -> node.shell("ss -K " + filter(pod))));
        ClusterWait.until("the operators have reconnected",
                () -> operators.stream().allMatch(pod -> connections(pod).size() > WATCHES));
    }

    private List<Connection> connections(String pod) {
        return nodes.stream()
                .flatMap(node -> SOCKET.matcher(node.shell("ss -HOtni state established " + filter(pod))).results()
                        .map(m -> new Connection(node, m.group(1),
                                Duration.ofMillis(m.group(2) == null ? 0 : Long.parseLong(m.group(2))))))
                .toList();
    }

    private static String filter(String pod) { return "sport = " + StackedControlPlane.API_PORT + " and dst " + pod; }

    /** The rule precedes those of kube-proxy, and exists only in the nodes' network namespaces. */
    private void whileRoutedTo(RealNode server, Runnable action) {
        nodes.forEach(node -> node.shell(
                "nft 'table ip steer { chain c { type nat hook prerouting priority -150; ip daddr %s dnat to %s; }; }'"
                        .formatted(service, server.address())));
        try {
            action.run();
        } finally {
            nodes.forEach(node -> node.shell("nft delete table ip steer"));
        }
    }
}
