package io.quorate.e2e.install;

import static io.quorate.e2e.fixture.Scene.GROUP;
import static io.quorate.e2e.fixture.Scene.STATEFUL_SET;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.v1alpha1.NodeFence;
import io.quorate.api.v1alpha1.Relocation;
import io.quorate.e2e.fixture.Asked;
import io.quorate.e2e.fixture.Cluster;
import io.quorate.e2e.fixture.FencingSteps;
import io.quorate.e2e.fixture.HelmChart;
import io.quorate.e2e.fixture.OnOwnCluster;
import io.quorate.e2e.fixture.Right;
import io.quorate.e2e.fixture.SampleVolumes;
import io.quorate.e2e.fixture.Scene;
import io.quorate.e2e.fixture.Sharded;
import io.quorate.e2e.fixture.TestOperator;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** An operator whose namespace is the release's own, with all that it does: the chart grants that and no more. */
@OnOwnCluster
@Sharded
class RightsTest {

    /** By whom they are asked for instead. */
    private static final Map<Right, String> NEVER_REQUESTED = Map.of(
            new Right("", "get", "storage.k8s.io/csinodes"),
            "the drain webhook, whose replica may have no informers",
            new Right("", "update", "quorate.io/resourcegroups/finalizers"),
            "the API server, where it runs with OwnerReferencesPermissionEnforcement (OpenShift does)",
            new Right("", "update", "quorate.io/nodefences/finalizers"),
            "the API server, where it runs with OwnerReferencesPermissionEnforcement (OpenShift does)",
            new Right(Cluster.INSTALLED, "delete", "configmaps"),
            "the API server, where it runs with OwnerReferencesPermissionEnforcement (OpenShift does)",
            new Right(Cluster.INSTALLED, "update", "coordination.k8s.io/leases"),
            "the SDK, by a SelfSubjectRulesReview before it takes part in an election; it only patches");

    private static final Set<String> PEOPLES = Set.of("quorate-attester", "quorate-relocator", "quorate-viewer",
            "quorate-simulator");
    private static final String RESOURCES = GROUP.replace("12s}", "12s, blockDrain: true}") + """
              resources:
              - name: db
              - {name: service, after: [db], ref: {apiVersion: v1, kind: Service, name: db}}
              - {name: exporter, after: [service]}
              - name: backup
            """;
    private static final String WORKLOADS = """
            apiVersion: v1
            kind: Service
            metadata: {name: db}
            spec: {selector: {app: db}, ports: [{port: 5432}]}
            ---
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: exporter}
            spec:
              strategy: {type: Recreate}
              selector: {matchLabels: {app: exporter}}
              template:
                metadata: {labels: {app: exporter, quorate.io/group: db, quorate.io/resource: exporter}}
                spec:
                  containers: [{name: app, image: none}]
            ---
            apiVersion: batch/v1
            kind: CronJob
            metadata: {name: backup}
            spec:
              schedule: 0 0 1 1 *
              jobTemplate:
                spec:
                  template:
                    metadata: {labels: {quorate.io/group: db, quorate.io/resource: backup}}
                    spec:
                      restartPolicy: Never
                      containers: [{name: app, image: none}]
            ---
            """ + STATEFUL_SET.replace("quorate.io/group: db}", "quorate.io/group: db, quorate.io/resource: db}") + """
              volumeClaimTemplates:
              - metadata: {name: data}
                spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
            """;
    private static final String VOLUME = """
            apiVersion: v1
            kind: PersistentVolume
            metadata: {name: $1}
            spec:
              capacity: {storage: 1Gi}
              accessModes: [ReadWriteOnce]
              hostPath: {path: /data}
              claimRef: {namespace: %s, name: data-db-0}
            """;
    private static final String QUOTA = """
            apiVersion: v1
            kind: ResourceQuota
            metadata: {name: none}
            spec: {hard: {pods: 0}}
            """;
    private static final String TEMPLATE = """
            apiVersion: v1
            kind: PodTemplate
            metadata: {name: %s}
            template:
              spec:
                restartPolicy: Never
                nodeSelector: {kubernetes.io/hostname: %s}
                containers: [{name: fence, image: none}]
            """;
    private static final String NOBODYS = """
            apiVersion: quorate.io/v1alpha1
            kind: Relocation
            metadata: {name: late}
            spec: {group: nobody, to: $1, until: "2026-01-01T00:00:00Z", ttlSecondsAfterFinished: 0}
            """;

    /** A pod that never starts, and refers to each kind of object that the preflight check reads. */
    private static final String DEPENDENCIES = """
            apiVersion: resource.k8s.io/v1
            kind: DeviceClass
            metadata: {name: $0}
            spec: {extendedResourceName: example.com/gpu}
            ---
            """ + Scene.as("needy", GROUP + "---\n"
            + STATEFUL_SET.replace("image: none", "image: none, resources: {limits: {example.com/gpu: 1}}")) + """
                  resourceClaims: [{name: shared, resourceClaimName: none}, {name: own, resourceClaimTemplateName: none}]
                  volumes:
                  - name: scratch
                    ephemeral:
                      volumeClaimTemplate:
                        spec: {storageClassName: none, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
            """;

    @Test
    void each_right_that_the_chart_grants_is_used_and_none_is_missing(Scene scene)
            throws IOException {
        scene.create(VOLUME.formatted(scene.namespace()), WORKLOADS, RESOURCES,
                FencingSteps.METHOD.formatted("ipmi", 10,
                        "type: Job\n  job: {podTemplate: $1}\n  outOfService: AfterFence")
                        .replace("$0", Cluster.INSTALLED),
                FencingSteps.METHOD.replace("$1", "$2").formatted("ipmi", 10, "type: Job\n  job: {podTemplate: $2}")
                        .replace("$0", Cluster.INSTALLED));
        var tooLarge = TEMPLATE.replace("image: none", "image: none, resources: {requests: {cpu: 100000}}");
        scene.createIn(Cluster.INSTALLED, TEMPLATE.formatted("$1", "$2"), tooLarge.formatted("$2", "$3"));
        var operator = scene.operator(
                TestOperator.withDrainWebhook(TestOperator.installed(scene.namespace(), Optional.of("rights"))),
                Clock.systemUTC());
        scene.until("all runs at home, and is known to",
                s -> runs(s, 1) && s.condition("Ready").orElseThrow().getStatus().equals("True"));

        exercisePreflight(scene);

        scene.kubectl("patch", "pod", "db-0", "--type=json", "-p",
                "[{\"op\":\"add\",\"path\":\"/metadata/finalizers/-\",\"value\":\"example.com/backup\"}]");
        scene.create(QUOTA);
        scene.node(1).crash();
        scene.until("the node is being fenced", s -> fencingPod(s).isPresent());
        scene.plane().kubectl("-n", Cluster.INSTALLED, "patch", "pod", fencingPod(scene).orElseThrow(),
                "--subresource=status", "-p", "{\"status\":{\"phase\":\"Succeeded\"}}");
        scene.until("who waits for the end of its pod hears of it", s -> s.client().pods()
                .inNamespace(s.namespace()).withName("db-0").get().getStatus().getPhase().equals("Failed"));
        scene.until("nothing else keeps it", s -> s.client().pods().inNamespace(s.namespace()).withName("db-0").get()
                .getMetadata().getFinalizers().equals(List.of("example.com/backup")));
        scene.kubectl("patch", "pod", "db-0", "--type=merge", "-p", "{\"metadata\":{\"finalizers\":null}}");
        assertThat(scene.awaitReason("Stalled", "PodRefused")).contains("exceeded quota");
        scene.kubectl("delete", "resourcequota", "none");
        scene.until("all runs on the second node", s -> runs(s, 2));
        scene.until("it is declared out of service", s -> s.client().nodes().withName(s.node(1).name()).get().getSpec()
                .getTaints().stream().anyMatch(t -> t.getKey()
                        .equals("node.kubernetes.io/out-of-service")));
        scene.node(1).boot();
        scene.until("the node serves again", s -> s.client().nodes().withName(s.node(1).name()).get().getSpec()
                .getTaints().isEmpty());
        scene.node(2).crash();
        scene.until("a Job that finds no place is to fence the second node", s -> fencingJobs(s, 2) > 0);
        scene.node(2).boot();
        scene.until("the node was quicker, and the Job is taken back", s -> fencingJobs(s, 2) == 0);
        scene.until("the group runs again", s -> s.condition("Ready").orElseThrow().getStatus().equals("True"));
        scene.create(NOBODYS);
        scene.until("the request of nobody's has ended", s -> s.client().resources(Relocation.class)
                .inNamespace(s.namespace()).withName("late").get() == null);
        operator.close();
        var later = scene.operator(TestOperator.installed(scene.namespace(), Optional.empty()),
                Clock.offset(Clock.systemUTC(), Duration.ofDays(30)));
        scene.until("the old fence is forgotten", s -> s.client().resources(NodeFence.class).list().getItems().stream()
                .noneMatch(f -> f.getSpec().node().equals(s.node(1).name())));
        scene.kubectl("delete", "rg", "db");
        scene.until("the group is gone", s -> s.group() == null && s.record() == null);

        var asked = Stream.of(operator, later).map(TestOperator::asked).toList();
        assertThat(asked).flatExtracting(Asked::refused).isEmpty();
        var used = asked.stream().flatMap(a -> a.used().stream()).collect(Collectors.toCollection(TreeSet::new));
        var unused = Right.granted(scene.client(), Cluster.INSTALLED, "quorate");
        assertThat(unused).isNotEmpty().containsAll(NEVER_REQUESTED.keySet());
        unused.removeAll(NEVER_REQUESTED.keySet());
        unused.removeIf(right -> used.stream().anyMatch(right::covers));
        unused.removeIf(right -> HelmChart.WEBHOOK_RESOURCES.contains(right.what()));
        assertThat(unused).as("granted, and not used").isEmpty();

        // It looks after this namespace alone: the Roles that the chart makes for that are enough too.
        var narrow = HelmChart.dryRun(scene.plane(), "--set", "watchNamespaces={" + scene.namespace() + "}", "--set",
                "fencing.outOfService=true").stream().filter(r -> !PEOPLES.contains(r.getMetadata().getName()))
                .flatMap(Right::of).toList();
        used.removeIf(right -> right.what().startsWith("authorization.k8s.io/"));
        used.removeIf(right -> narrow.stream().anyMatch(r -> r.covers(right)));
        assertThat(used).as("used, and not granted where the namespace is named").isEmpty();
    }

    private static void exercisePreflight(Scene scene) {
        scene.create(SampleVolumes.DISK, SampleVolumes.OTHER_USER, DEPENDENCIES, Scene.as("sharing", GROUP),
                Scene.as("sharing", STATEFUL_SET) + SampleVolumes.IN_POD_TEMPLATE);
        scene.awaitActive("sharing", 1);
        scene.awaitReason("needy", "Stalled", "DependencyMissing");
        assertThat(scene.group("needy").getStatus().advice()).extracting(advice -> advice.text().split(" ", -1)[1])
                .contains("StorageClass", "ResourceClaim", "ResourceClaimTemplate");
        scene.kubectl("delete", "statefulset/needy", "statefulset/sharing", "pod/editor", "rg/needy", "rg/sharing");
    }

    private static boolean runs(Scene scene, int number) {
        var pods = scene.pods().stream().filter(Scene::ready).toList();
        return pods.size() == 2 && pods.stream().allMatch(p -> scene.node(number).name().equals(p.getSpec()
                .getNodeName()));
    }

    private static long fencingJobs(Scene scene, int number) {
        return scene.client().batch().v1().jobs().inNamespace(Cluster.INSTALLED).list().getItems().stream()
                .flatMap(j -> j.getMetadata().getOwnerReferences().stream())
                .filter(o -> o.getName().startsWith(scene.node(number).name())).count();
    }

    private static Optional<String> fencingPod(Scene scene) {
        return scene.client().pods().inNamespace(Cluster.INSTALLED).list().getItems().stream().filter(Scene::ofJob)
                .filter(p -> "Running".equals(p.getStatus().getPhase())
                        && scene.node(2).name().equals(p.getSpec().getNodeName()))
                .map(p -> p.getMetadata().getName()).findFirst();
    }
}
