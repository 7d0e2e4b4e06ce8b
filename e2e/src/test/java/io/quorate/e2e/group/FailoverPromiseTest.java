package io.quorate.e2e.group;

import static io.quorate.e2e.fixture.Scene.GROUP;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.e2e.fixture.OnCluster;
import io.quorate.e2e.fixture.Scene;
import io.quorate.e2e.fixture.Sharded;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks {@code ReadyToFailOver} against what happens, for workloads whose templates differ from their running pods. */
@OnCluster
class FailoverPromiseTest {

    private static final int GROUPS = 8;

    /** Node 2 is nearly full and not in zone a. Node 3 has a taint. */
    private static final List<String> RULES = List.of("{}", "{nodeSelector: {zone: a}}",
            "{nodeSelector: {kubernetes.io/hostname: $1}}",
            "{tolerations: [{operator: Exists}]}",
            "{nodeSelector: {zone: a}, tolerations: [{key: dedicated, operator: Exists}]}",
            "{affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchFields: [{key: metadata.name, operator: In, values: [$1]}]}]}}}}");

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    @Sharded
    void every_group_that_is_ready_to_fail_over_starts_on_its_next_node(long seed, Scene scene) {
        var random = new Random(seed);
        var groups = IntStream.range(0, GROUPS).mapToObj(i -> "g" + i).toList();
        scene.kubectl("label", "node", "$1", "$3", "zone=a");
        scene.kubectl("taint", "node", "$3", "dedicated:NoSchedule");
        scene.fill(2, "7700m");
        for (var group : groups) {
            scene.create(
                    Scene.as(group, GROUP).replace("$2, $3", random.nextBoolean() ? "$2, $3" : "$3, $2")
                            + "  fencing: {evidence: [Unfenced]}\n",
                    workload(group, random));
        }
        var operator = scene.operator();
        groups.forEach(group -> scene.awaitActive(group, 1));
        groups.forEach(group -> scene.create(workload(group, random)));
        operator.close();
        scene.operator();
        scene.awaitRenewals(2);
        scene.awaitRest();
        var promises = groups.stream()
                .filter(g -> scene.condition(g, "ReadyToFailOver").orElseThrow().getStatus().equals("True"))
                .collect(Collectors.toMap(g -> g, g -> scene.group(g).getStatus().nextNode()));
        assertThat(promises).hasSizeBetween(1, GROUPS - 1);

        scene.node(1).crash();

        promises.forEach(
                (group, node) -> scene.until(group + " runs on " + node, s -> s.activeNode(group).equals(node)));
        scene.free(2);
    }

    /** With OnDelete, the running pod keeps the rules of an earlier template. */
    private static String workload(String name, Random random) {
        var rules = RULES.get(random.nextInt(RULES.size())).replaceAll("^\\{|}$", "");
        return """
                apiVersion: apps/v1
                kind: StatefulSet
                metadata: {name: %1$s}
                spec:
                  updateStrategy: {type: OnDelete}
                  selector: {matchLabels: {app: %1$s}}
                  template:
                    metadata: {labels: {app: %1$s, quorate.io/group: %1$s}}
                    spec: {containers: [{name: app, image: none, resources: {limits: {cpu: %2$s}}}], %3$s}
                """.formatted(name, random.nextInt(3) == 0 ? "500m" : "10m", rules);
    }
}
