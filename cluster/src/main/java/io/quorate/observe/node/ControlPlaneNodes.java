package io.quorate.observe.node;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeStatus;
import io.fabric8.kubernetes.api.model.NodeSystemInfo;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the nodes on which the control plane depends, by their role labels. A managed control plane has no such nodes. */
public final class ControlPlaneNodes {

    private static final String API_SERVER = "node-role.kubernetes.io/control-plane";
    private static final String ETCD = "node-role.kubernetes.io/etcd";
    /** With fewer members, etcd loses its quorum with any one of them. */
    private static final int MIN_ETCD_MEMBERS = 3;

    private ControlPlaneNodes() {}

    public static boolean isMember(Node node) { return has(node, API_SERVER) || has(node, ETCD); }

    /** Returns the names of the members that run the only API server, or one of at most two etcd members. */
    public static Set<String> vital(List<Node> members) {
        var apiServers = members.stream().filter(node -> has(node, API_SERVER)).toList();
        var etcd = members.stream().filter(ControlPlaneNodes::runsEtcd).toList();
        return Stream.concat(apiServers.stream().filter(_ -> apiServers.size() == 1),
                etcd.stream().filter(_ -> etcd.size() < MIN_ETCD_MEMBERS)).map(node -> node.getMetadata().getName())
                .collect(Collectors.toSet());
    }

    /** Returns whether an API server and a majority of etcd are left without these nodes. */
    public static boolean survives(List<Node> members, Set<String> lost) {
        var apiServers = members.stream().filter(node -> has(node, API_SERVER)).toList();
        var etcd = members.stream().filter(ControlPlaneNodes::runsEtcd).toList();
        return (apiServers.isEmpty() || remaining(apiServers, lost) > 0)
                && (etcd.isEmpty() || remaining(etcd, lost) > etcd.size() / 2);
    }

    private static long remaining(List<Node> nodes, Set<String> lost) {
        return nodes.stream().filter(node -> !lost.contains(node.getMetadata().getName())).count();
    }

    /** k3s and RKE2 label their etcd members. Other distributions do not, and by default run etcd beside each API server. */
    private static boolean runsEtcd(Node node) {
        var version = Optional.ofNullable(node.getStatus()).map(NodeStatus::getNodeInfo)
                .map(NodeSystemInfo::getKubeletVersion).orElse("");
        return has(node, ETCD) || !version.contains("+k3s") && !version.contains("+rke2");
    }

    private static boolean has(Node node, String label) {
        return Optional.ofNullable(node.getMetadata().getLabels()).filter(labels -> labels.containsKey(label))
                .isPresent();
    }
}
