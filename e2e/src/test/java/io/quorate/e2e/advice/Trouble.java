package io.quorate.e2e.advice;

import static io.quorate.e2e.fixture.SampleVolumes.IN_POD_TEMPLATE;
import static io.quorate.e2e.fixture.Scene.DEPLOYMENT;
import static io.quorate.e2e.fixture.Scene.STATEFUL_SET;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.core.reason.Reason;
import io.quorate.e2e.fixture.Cluster;
import io.quorate.e2e.fixture.HelmChart;
import io.quorate.e2e.fixture.SampleVolumes;
import io.quorate.e2e.fixture.Scene;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.Arguments;

/** Each way in which a group comes to need a person, and what that person does with the first advice. */
enum Trouble {

    NO_OWNER_IS_ACCEPTED(Reason.AllOwnersAvoided) {
        @Override
        void cause(Story story) {
            story.create("", STATEFUL_SET + """
                          affinity:
                            podAffinity:
                              requiredDuringSchedulingIgnoredDuringExecution:
                              - {topologyKey: pool, labelSelector: {matchLabels: {app: cache}}}
                    """);
        }

        @Override
        void follow(Story story, OnCall person) {
            assertThat(person.run()).contains("pod affinity");
            story.scene().kubectl("run", "cache", "--image=none", "--labels=app=cache",
                    "--overrides={\"spec\":{\"nodeName\":\"$1\"}}");
        }
    },
    NODE_CRASHES(Reason.FenceNeeded) {
        @Override
        void cause(Story story) { story.start().crash(); }

        @Override
        void follow(Story story, OnCall person) { person.isTold("is powered off").run(); }
    },
    EXPRESSION_HAS_A_TYPO(Reason.InvalidExpression) {
        @Override
        void cause(Story story) {
            story.create("""
                      resources:
                      - {name: ca, ref: {apiVersion: v1, kind: ConfigMap, name: kube-root-ca.crt}, readiness: {expression: has(objec.data)}}
                      - {name: main, after: [ca]}
                    """, STATEFUL_SET);
        }

        @Override
        void follow(Story story, OnCall person) { person.isTold("expression").edit("s/objec\\./object./"); }
    },
    WINDOW_HAS_A_TYPO(Reason.InvalidWindow) {
        @Override
        void cause(Story story) {
            story.create("  failback: {policy: Automatic, window: {schedule: '99 2 * * 6', duration: 2h}}\n",
                    STATEFUL_SET);
        }

        @Override
        void follow(Story story, OnCall person) { person.isTold("window").edit("s/99 2/0 2/"); }
    },
    TEMPLATE_LOSES_ITS_LABEL(Reason.InvalidWorkload) {
        @Override
        void cause(Story story) {
            story.start(STATEFUL_SET.replace("serviceName: db", "serviceName: db\n  updateStrategy: {type: OnDelete}"));
            story.scene().kubectl("patch", "statefulset", "db", "-p",
                    "spec: {template: {metadata: {labels: {quorate.io/group: null, example.com/none: db}}}}");

        }

        @Override
        void follow(Story story, OnCall person) { person.edit("s|example.com/none|quorate.io/group|"); }
    },
    CONTROLLER_CREATES_NO_POD(Reason.NoNextPod) {
        @Override
        void cause(Story story) {
            story.start(REPLICATION_CONTROLLER);
            story.scene().kubectl("scale", "rc", "db", "--replicas=0");
            story.scene().until("the pod is gone", s -> s.pods().isEmpty());
            story.restartOperator(LONG);
        }

        @Override
        void follow(Story story, OnCall person) {
            assertThat(person.isTold("create its pod").run()).contains("0 desired");
            story.scene().kubectl("scale", "rc", "db", "--replicas=1");
        }
    },
    ROLLOUT_IS_PAUSED_HALFWAY(Reason.SeveralPods) {
        @Override
        void cause(Story story) {
            var scene = story.scene();
            scene.create(DEPLOYMENT.replace("Recreate", "RollingUpdate"));
            scene.until("a pod waits", s -> s.pods().size() == 1);
            scene.kubectl("set", "image", "deployment/db", "app=next");
            scene.until("two pods wait", s -> s.pods().size() == 2);
            scene.kubectl("patch", "deployment", "db", "--type=merge", "-p",
                    "spec: {paused: true, strategy: {type: Recreate, rollingUpdate: null}}");
            story.create("");
        }

        @Override
        void follow(Story story, OnCall person) { person.isTold("paused rollout").edit("/paused: true/d"); }
    },
    STANDBYS_ARE_DELETED(Reason.OwnersGone) {
        @Override
        void cause(Story story) {
            story.start();
            story.scene().standbys().forEach(story.scene()::removeNode);
            story.scene().awaitReason("Active", "Suspended");
            story.restartOperator(LONG);
        }

        @Override
        void follow(Story story, OnCall person) {
            var first = story.scene().addNode(Map.of()).name();
            var second = story.scene().addNode(Map.of()).name();
            if (story.inPool()) {
                person.isTold("Add 2 nodes that match pool=");
            } else {
                person.run(person.advice().command().replaceFirst("NODE", first).replaceFirst("NODE", second), "false");
            }
        }
    },
    FINALIZER_KEEPS_THE_POD(Reason.PodKept) {
        @Override
        void cause(Story story) {
            story.start();
            story.scene().kubectl("patch", "pod", "db-0", "-p", "metadata: {finalizers: [example.com/backup]}");
            story.scene().kubectl("delete", "pod", "db-0", "--wait=false");
            // The operator measures these five minutes on its monotonic clock, so they cannot be skipped.
            await("the group is stalled").atMost(LONG.plus(Scene.PATIENCE)).pollInterval(Duration.ofSeconds(5))
                    .until(() -> story.scene().group().holds("Stalled"));
        }

        @Override
        void follow(Story story, OnCall person) { person.isTold("example.com/backup").edit("/example.com.backup/d"); }
    },
    RECORD_IS_DAMAGED(Reason.RecordUnreadable) {
        @Override
        void cause(Story story) {
            story.start();
            story.scene().kubectlAs("breakglass", "patch", "configmap", "quorate-group-db", "-p",
                    "data: {schema: '2'}");
        }

        @Override
        void follow(Story story, OnCall person) {
            assertThat(person.isTold("Restore the record", "exemptUsers").run()).contains("quorate-group-db");
            story.scene().kubectlAs("breakglass", "patch", "configmap", "quorate-group-db", "-p",
                    "data: {schema: '1'}");
        }
    },
    /** KWOK leaves the pod alone, and the event is the one that a kubelet writes. */
    SECRET_IS_MISSING(Reason.StartFailed) {
        @Override
        void cause(Story story) {
            var scene = story.scene();
            story.create("", STATEFUL_SET.replace("labels: {app: db,",
                    "labels: {kwok.quorate.io/never-start: 'true', app: db,"));
            scene.until("the pod is bound", s -> s.pod().getSpec().getNodeName() != null);
            var bound = Instant.now();
            scene.create("""
                    apiVersion: v1
                    kind: Event
                    metadata: {name: failed-mount}
                    involvedObject: {apiVersion: v1, kind: Pod, namespace: $0, name: db-0, uid: %s}
                    source: {component: kubelet}
                    type: Warning
                    reason: FailedMount
                    message: 'MountVolume.SetUp failed for volume "tls" : secret "tls" not found'
                    lastTimestamp: '%s'
                    """.formatted(scene.pod().getMetadata().getUid(), bound));

            assertThat(scene.awaitReason("Stalled", "StartFailed")).contains("secret \"tls\" not found");
            assertThat(Instant.now()).isBefore(bound.plus(Duration.ofMinutes(2)));
            assertThat(scene.group().getStatus().owners()).noneMatch(owner -> owner.reason().equals("Avoided"));
        }

        @Override
        void follow(Story story, OnCall person) {
            assertThat(person.run()).contains("secret \"tls\" not found");
            story.scene().kubectl("label", "pod", "db-0", "kwok.quorate.io/never-start-");
        }
    },
    WEBHOOK_REJECTS_THE_OPERATOR(Reason.WriteRefused) {
        @Override
        void cause(Story story) {
            story.scene().create(STATEFUL_SET, """
                    apiVersion: admissionregistration.k8s.io/v1
                    kind: ValidatingWebhookConfiguration
                    metadata: {name: $0-broken}
                    webhooks:
                    - name: none.example.com
                      admissionReviewVersions: [v1]
                      sideEffects: None
                      namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: $0}}
                      clientConfig: {service: {namespace: $0, name: none}}
                      rules: [{apiGroups: [""], apiVersions: [v1], operations: [UPDATE], resources: [pods]}]
                    """);
            story.scene().awaitRejection("failed calling webhook", "label", "pod", "db-0", "a=b", "--dry-run=server");
            story.create("");
        }

        @Override
        void follow(Story story, OnCall person) {
            assertThat(person.run()).contains(story.scene().namespace() + "-broken");
            story.scene().kubectl("delete", "validatingwebhookconfiguration", "$0-broken");
        }
    },
    ALL_OWNERS_ARE_CORDONED(Reason.Cordoned) {
        @Override
        void cause(Story story) {
            story.start();
            story.scene().kubectl("cordon", "$1", "$2", "$3");
            story.scene().kubectl("delete", "pod", "db-0");
        }

        @Override
        void follow(Story story, OnCall person) {
            var scene = story.scene();
            assertThat(scene.condition("Stalled").orElseThrow().getMessage()).contains(person.advice().command());
            assertThat(scene.plugin("status").out()).contains("Stalled, down").doesNotContain("*" + scene.namespace());
            assertThat(scene.plugin("explain db").out()).contains("is down");
            person.run();
        }
    },
    VOLUME_IS_IN_ANOTHER_ZONE(Reason.NoEligibleOwner) {
        @Override
        void cause(Story story) {
            story.create("", SampleVolumes.pinned(ZONE, "zone-a"), STATEFUL_SET + IN_POD_TEMPLATE);
        }

        @Override
        void follow(Story story, OnCall person) {
            person.isTold("zone-a").run();
            if (story.inPool()) {
                story.scene().addNode(Map.of(ZONE, "zone-a"));
            } else {
                story.scene().kubectl("label", "node", "$1", ZONE + "=zone-a");
            }
        }
    },
    CLAIM_IS_MISSING(Reason.DependencyMissing) {
        @Override
        void cause(Story story) { story.create("", DEPLOYMENT + IN_POD_TEMPLATE); }

        @Override
        void follow(Story story, OnCall person) {
            assertThat(story.scene().group().getStatus().history()).as("no node is blamed").hasSize(1);
            person.isTold("Create PersistentVolumeClaim data").run();
            story.scene().create(SampleVolumes.DISK);
        }
    },
    QUOTA_IS_EXHAUSTED(Reason.PodRefused) {
        @Override
        void cause(Story story) {
            story.start();
            story.scene().kubectl("create", "quota", "none", "--hard=pods=0");
            story.scene().awaitRejection("exceeded quota", "run", "other", "--image=none", "--dry-run=server");
            story.scene().kubectl("delete", "pod", "db-0");
        }

        @Override
        void follow(Story story, OnCall person) {
            assertThat(person.run()).contains("exceeded quota");
            story.scene().kubectl("delete", "quota", "none");
        }
    },
    OPERATOR_LOSES_A_PERMISSION(Reason.ReconcileFailed) {
        @Override
        void cause(Story story) {
            var scene = story.scene();
            story.start(SampleVolumes.DISK, STATEFUL_SET + IN_POD_TEMPLATE);
            var role = scene.client().rbac().clusterRoles().withName("quorate-operator").get();
            role.getRules().removeIf(rule -> rule.getResources().contains("persistentvolumes"));
            scene.client().resource(role).update();
            scene.kubectl("delete", "pod", "db-0");
        }

        @Override
        void follow(Story story, OnCall person) {
            person.isTold("helm upgrade", "--force-conflicts");
            story.scene().plane().helm("upgrade", "quorate", HelmChart.DIRECTORY, "--namespace", Cluster.INSTALLED,
                    "--reuse-values", "--force-conflicts");
        }
    },
    SPEC_IS_FROM_A_LATER_VERSION(Reason.SpecUnreadable) {
        @Override
        void cause(Story story) {
            var scene = story.scene();
            story.start();
            scene.kubectl("patch", "crd", "resourcegroups.quorate.io", "--type=json", "-p", """
                    [{"op": "add", "value": {"type": "string"},
                      "path": "/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/later"}]""");
            scene.until("the API server stores the field",
                    s -> s.kubectl("patch", "rg", "db", "--type=merge", "-p", "spec: {later: soon}", "-o", "yaml")
                            .contains("later: soon"));
            // A watch that is older than the change of the CRD may drop the field.
            story.restartOperator(Duration.ZERO);
        }

        @Override
        void follow(Story story, OnCall person) { person.isTold("Remove the setting").edit("/later: soon/d"); }
    };

    /** Longer than any wait before a stall. */
    private static final Duration LONG = Duration.ofMinutes(6);
    private static final String ZONE = "topology.kubernetes.io/zone";
    /** A controller that Quorate knows only by its pods. */
    private static final String REPLICATION_CONTROLLER = """
            apiVersion: v1
            kind: ReplicationController
            metadata: {name: db}
            spec:
              replicas: 1
              template:
                metadata: {labels: {app: db, quorate.io/group: db}}
                spec: {terminationGracePeriodSeconds: 5, containers: [{name: app, image: none}]}
            """;

    private final Reason reason;

    Trouble(Reason reason) { this.reason = reason; }

    Reason reason() { return reason; }

    /** A pool has no automatic failback. */
    Stream<Arguments> cases() {
        return Stream.of(Story.Owners.values())
                .filter(owners -> this != WINDOW_HAS_A_TYPO || owners == Story.Owners.FIXED)
                .map(owners -> Arguments.of(this, owners));
    }

    /** Returns whether this changes the installation, and so needs a cluster of its own. */
    boolean isClusterWide() {
        return this == OPERATOR_LOSES_A_PERMISSION || this == SPEC_IS_FROM_A_LATER_VERSION;
    }

    /** Causes the trouble, follows the first advice, and waits until the group runs and needs nobody. */
    void play(Scene scene, Story.Owners owners) {
        var story = new Story(scene, owners);
        cause(story);
        follow(story, OnCall.paged(scene, reason));
        scene.awaitReason("Stalled", "NoPersonNeeded");
        scene.awaitReason("Ready", "Active");
    }

    abstract void cause(Story story);

    abstract void follow(Story story, OnCall person);
}
