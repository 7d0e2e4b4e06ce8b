package io.quorate.e2e.stacked;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.quorate.e2e.cluster.ClusterWait;
import io.quorate.e2e.process.Parallel;
import io.quorate.e2e.realnode.RealNode;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;

/** Chooses the leaders of a healthy {@link StackedControlPlane}. */
public record Leaders(KubernetesClient client, List<RealNode> nodes) {
    /** Each is the name of a program and of its Lease. */
    static final List<String> CONTROLLERS = List.of("kube-controller-manager", "kube-scheduler");

    public void moveEtcdTo(RealNode target) {
        ClusterWait.until(target.name() + " leads etcd", () -> {
            var status = etcd(target, "status", "{}");
            var member = status.required("header").required("member_id");
            if (member.equals(status.get("leader"))) {
                return true;
            }
            // Only the leader accepts this request.
            for (var node : nodes) {
                var _ = etcd(node, "transfer-leadership", "{\"targetID\": " + member + "}");
            }
            return false;
        });
    }

    private static JsonNode etcd(RealNode node, String call, String body) throws IOException, InterruptedException {
        var url = URI.create(StackedControlPlane.url(node, StackedControlPlane.ETCD_PORT) + "/v3/maintenance/" + call);
        try (var http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).proxy(HttpClient.Builder.NO_PROXY)
                .build()) {
            return new ObjectMapper().readTree(http.send(HttpRequest.newBuilder(url).timeout(Duration.ofSeconds(5))
                    .POST(HttpRequest.BodyPublishers.ofString(body)).build(), HttpResponse.BodyHandlers.ofString())
                    .body());
        }
    }

    /** Makes sure that the leading controller manager and scheduler run on some of these nodes. */
    public void moveControllersTo(List<RealNode> targets) {
        var misplaced = CONTROLLERS.stream().filter(controller -> !leads(controller, targets)).toList();
        Parallel.each(0, misplaced.size(), index -> {
            var controller = misplaced.get(index);
            var others = nodes.stream().filter(node -> !targets.contains(node)).toList();
            var former = others.stream().filter(node -> leads(controller, List.of(node))).toList();
            var program = "^[^ ]*/" + controller + " ";
            others.forEach(node -> node.signal("STOP", program));
            ClusterWait.until("the " + controller + " has a new leader", () -> {
                if (leads(controller, others)) {
                    client.leases().inNamespace("kube-system").withName(controller).delete();
                }
                return leads(controller, targets);
            });
            others.forEach(node -> node.signal(former.contains(node) ? "KILL" : "CONT", program));
        });
    }

    private boolean leads(String controller, List<RealNode> candidates) {
        var lease = client.leases().inNamespace("kube-system").withName(controller).get();
        return lease != null && candidates.stream()
                .anyMatch(node -> lease.getSpec().getHolderIdentity().startsWith(node.name() + "_"));
    }
}
