package io.quorate.e2e.faults;

import static io.quorate.e2e.fixture.Scene.GROUP;
import static io.quorate.e2e.fixture.Scene.STATEFUL_SET;
import static io.quorate.e2e.fixture.WriteSite.ADMITTED;
import static io.quorate.e2e.fixture.WriteSite.CLAIMED;
import static io.quorate.e2e.fixture.WriteSite.CLUSTER_RECORD_WRITTEN;
import static io.quorate.e2e.fixture.WriteSite.EPOCH_SHOWN;
import static io.quorate.e2e.fixture.WriteSite.EVENT_TOLD;
import static io.quorate.e2e.fixture.WriteSite.FENCE_ASKED;
import static io.quorate.e2e.fixture.WriteSite.FENCE_CLEARED;
import static io.quorate.e2e.fixture.WriteSite.FENCE_REPORTED;
import static io.quorate.e2e.fixture.WriteSite.GATE_OPENED;
import static io.quorate.e2e.fixture.WriteSite.GATE_TRIED;
import static io.quorate.e2e.fixture.WriteSite.GROUP_HELD;
import static io.quorate.e2e.fixture.WriteSite.GROUP_LET_GO;
import static io.quorate.e2e.fixture.WriteSite.INSTANCE_FORGOTTEN;
import static io.quorate.e2e.fixture.WriteSite.JOB_MADE;
import static io.quorate.e2e.fixture.WriteSite.LEAD_TAKEN;
import static io.quorate.e2e.fixture.WriteSite.METHOD_TOLD;
import static io.quorate.e2e.fixture.WriteSite.METHOD_TRIED;
import static io.quorate.e2e.fixture.WriteSite.NODE_RECORD_CHANGED;
import static io.quorate.e2e.fixture.WriteSite.NODE_RECORD_MADE;
import static io.quorate.e2e.fixture.WriteSite.OUT_OF_SERVICE_SET;
import static io.quorate.e2e.fixture.WriteSite.OUT_OF_SERVICE_TAKEN_OFF;
import static io.quorate.e2e.fixture.WriteSite.POD_DELETED;
import static io.quorate.e2e.fixture.WriteSite.POD_FAILED;
import static io.quorate.e2e.fixture.WriteSite.POD_FORCED;
import static io.quorate.e2e.fixture.WriteSite.POD_HELD;
import static io.quorate.e2e.fixture.WriteSite.POD_LET_GO;
import static io.quorate.e2e.fixture.WriteSite.POD_STAMPED;
import static io.quorate.e2e.fixture.WriteSite.RECORD_CHANGED;
import static io.quorate.e2e.fixture.WriteSite.RECORD_LET_GO;
import static io.quorate.e2e.fixture.WriteSite.RECORD_MADE;
import static io.quorate.e2e.fixture.WriteSite.RELEASED;
import static io.quorate.e2e.fixture.WriteSite.RELOCATION_CLEARED;
import static io.quorate.e2e.fixture.WriteSite.RELOCATION_TOLD;
import static io.quorate.e2e.fixture.WriteSite.REMEDIATION_MADE;
import static io.quorate.e2e.fixture.WriteSite.REMEDIATION_TAKEN_BACK;
import static io.quorate.e2e.fixture.WriteSite.STATUS_WRITTEN;
import static io.quorate.e2e.fixture.WriteSite.STOP_RECORDED;
import static io.quorate.e2e.fixture.WriteSite.WORKLOAD_WOKEN;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Taint;
import io.quorate.api.v1alpha1.FencingMethod;
import io.quorate.api.v1alpha1.Names;
import io.quorate.api.v1alpha1.Relocation;
import io.quorate.e2e.fixture.Fault;
import io.quorate.e2e.fixture.FencingSteps;
import io.quorate.e2e.fixture.Observer;
import io.quorate.e2e.fixture.OnCluster;
import io.quorate.e2e.fixture.RemediationSteps;
import io.quorate.e2e.fixture.SampleWorkloads;
import io.quorate.e2e.fixture.Scene;
import io.quorate.e2e.fixture.Strikes;
import io.quorate.e2e.fixture.TestOperator;
import io.quorate.e2e.fixture.Wire;
import io.quorate.e2e.fixture.WriteSite;
import io.quorate.sampling.Shard;
import io.quorate.sampling.Tags;
import java.time.Clock;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Every write that an operator makes, struck by every fault: it ends where it should, and then is quiet.
 */
@OnCluster
class CrashPointsTest {

    private static final Set<List<?>> PASSED = ConcurrentHashMap.newKeySet();
    /** Whoever follows one that was killed has to see anew that a node is silent: more than a few take minutes. */
    private static final int DEATHS = 5;

    private static final String METHOD = FencingSteps.METHOD.formatted("ipmi", 10,
            "type: Job\n  job: {podTemplate: fence-ipmi}");
    private static final String RELOCATION = """
            apiVersion: quorate.io/v1alpha1
            kind: Relocation
            metadata: {name: move}
            spec: {group: db, to: $2, until: "%s-01-01T00:00:00Z", ttlSecondsAfterFinished: 0}
            """;

    private static final String NO_PODS = """
            apiVersion: v1
            kind: ResourceQuota
            metadata: {name: none}
            spec: {hard: {pods: 0}}
            """;

    /** Of a boot that is over. */
    private static final String OLD_FENCE = """
            apiVersion: quorate.io/v1alpha1
            kind: NodeFence
            metadata: {name: $1.old, labels: {quorate.io/operator: $0}}
            spec: {node: $1, bootID: before, covers: [nobody], reason: ByHand}
            """;
    /** Longer than anything is kept. */
    private static final Duration LATER = Duration.ofDays(8);
    private static final String LEADING = """
            apiVersion: rbac.authorization.k8s.io/v1
            kind: Role
            metadata: {name: leading}
            rules: [{apiGroups: [coordination.k8s.io], resources: [leases], verbs: [get, create, update, patch]}]
            ---
            apiVersion: rbac.authorization.k8s.io/v1
            kind: RoleBinding
            metadata: {name: leading}
            roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: leading}
            subjects: [{kind: ServiceAccount, name: quorate, namespace: quorate-system}]
            """;

    private enum Course {
        METHOD_DECLARED, LEFTOVERS, START, ADOPTION, REPLACEMENT, NEXT_REFUSED, MOVE, NODE_LOSS, JOB_LEFT, REMEDIATION, DELETION, STRANGER_LEFT;

        /** Others may lead here, or it is later; else neither matters. */
        TestOperator operator(Scene scene, Wire wire) {
            return switch (this) {
                case METHOD_DECLARED -> {
                    scene.create(LEADING);
                    yield scene.operatorOver(wire, TestOperator.elected(scene.namespace()), Clock.systemUTC());
                }
                case LEFTOVERS -> scene.operatorOver(wire, TestOperator.settings(scene.namespace()),
                        Clock.offset(Clock.systemUTC(), LATER));
                case START, ADOPTION, REPLACEMENT, NEXT_REFUSED, MOVE, NODE_LOSS, JOB_LEFT, REMEDIATION, DELETION,
                        STRANGER_LEFT ->
                    scene.operatorOver(wire);
            };
        }

        void before(Scene scene) {
            switch (this) {
                case METHOD_DECLARED -> scene.create(FencingSteps.JOB_TEMPLATE);
                case LEFTOVERS, START -> {
                }
                case ADOPTION -> runs(scene);
                case STRANGER_LEFT -> {
                    runs(scene);
                    scene.create(GROUP.replace("$2, ", ""));
                    scene.awaitReason("Stalled", "Contradiction");
                }
                case REPLACEMENT, NEXT_REFUSED, MOVE, NODE_LOSS, DELETION -> active(scene, METHOD);
                case JOB_LEFT -> {
                    scene.create(GROUP, SampleWorkloads.JOB);
                    scene.awaitActive("db", 1);
                    scene.kubectl("patch", "rg", "db", "--type=merge", "-p",
                            "{\"spec\":{\"fencing\":{\"evidence\":[\"Unfenced\"]}}}");
                }
                case REMEDIATION -> {
                    RemediationSteps.createMethod(scene, "AfterFence");
                    active(scene);
                }
            }
        }

        /** On node 2, of no group until now. */
        private static void runs(Scene scene) {
            scene.create(SampleWorkloads.UNGROUPED_STATEFUL_SET);
            scene.until("it runs", s -> Scene.ready(s.pod()));
            SampleWorkloads.addToGroup(scene);
            scene.kubectlAs("editor", "label", "pod", "db-0", "quorate.io/group=db");
        }

        private static void active(Scene scene, String... methods) {
            scene.create(FencingSteps.JOB_TEMPLATE);
            scene.create(methods);
            scene.create(GROUP, STATEFUL_SET);
            scene.awaitActive(1);
        }

        void begin(Scene scene) {
            switch (this) {
                case METHOD_DECLARED -> scene.create(METHOD);
                case START -> scene.create(GROUP, STATEFUL_SET);
                case LEFTOVERS -> scene.create(RELOCATION.formatted("2026"), OLD_FENCE);
                case ADOPTION -> scene.create(GROUP);
                case MOVE -> scene.create(RELOCATION.formatted("2100"));
                case REPLACEMENT -> scene.kubectl("delete", "pod", "db-0", "--wait=false");
                case NEXT_REFUSED -> {
                    scene.create(NO_PODS);
                    scene.kubectl("delete", "pod", "db-0", "--wait=false");
                }
                case JOB_LEFT -> scene.node(1).crash();
                // What runs there goes on until it is switched off: whoever starts before that is the second one.
                case NODE_LOSS, REMEDIATION -> scene.node(1).hang();
                case DELETION, STRANGER_LEFT -> scene.kubectl("delete", "rg", "db", "--wait=false");
            }
        }

        /** May be called again: it waits for what must be so in the end. */
        void end(Scene scene) {
            switch (this) {
                case METHOD_DECLARED -> scene.until("it is Ready", s -> s.client()
                        .resources(FencingMethod.class).withName(s.node(1).name() + "-ipmi").get().getStatus()
                        .conditions().stream().anyMatch(c -> c.getStatus().equals("True")));
                case START, REPLACEMENT -> scene.awaitActive(1);
                case MOVE -> {
                    scene.awaitActive(2);
                    scene.until("it is told",
                            s -> relocations(s).getFirst().getStatus().conditions()
                                    .stream().anyMatch(c -> "Staying".equals(c.getReason())));
                }
                case LEFTOVERS -> scene.until("all is cleared away",
                        s -> relocations(s).isEmpty() && FencingSteps.fence(s).isEmpty());
                case ADOPTION -> {
                    scene.awaitActive(2);
                    scene.until("it is marked", s -> "1".equals(s.pod().getMetadata().getAnnotations().get(
                            Names.EPOCH)));
                }
                case NEXT_REFUSED -> {
                    scene.until("its controller was told to try again", s -> s.client().apps().statefulSets()
                            .inNamespace(s.namespace()).withName("db").get().getMetadata().getAnnotations()
                            .containsKey(Names.WOKEN));
                    scene.kubectl("delete", "resourcequota", "none", "--ignore-not-found");
                    scene.awaitActive(1);
                }
                case JOB_LEFT -> {
                    scene.awaitActive("db", 2);
                    serves(scene);
                }
                case NODE_LOSS -> {
                    scene.until("the fence has succeeded", CrashPointsTest::switchedOff);
                    back(scene);
                }
                case REMEDIATION -> {
                    if (scene.node(1).hanging()) {
                        RemediationSteps.awaitRemediation(scene);
                        scene.node(1).crash();
                        RemediationSteps.succeed(scene);
                        scene.until("it is out of service", s -> !taints(s).isEmpty());
                    }
                    back(scene);
                    scene.until("all is taken back", s -> taints(s).isEmpty()
                            && RemediationSteps.remediations(s).isEmpty());
                }
                case DELETION, STRANGER_LEFT -> scene.until("nothing is left of the group",
                        s -> s.group() == null && s.record() == null && Scene.ready(s.pod()));
            }
        }

        Set<WriteSite> writes() {
            return switch (this) {
                case METHOD_DECLARED -> EnumSet.of(LEAD_TAKEN, METHOD_TRIED, METHOD_TOLD);
                case LEFTOVERS -> EnumSet.of(RELOCATION_TOLD, RELOCATION_CLEARED, FENCE_CLEARED);
                // One who is killed between status and event never tells it; here more than one is told.
                case MOVE -> EnumSet.of(RELOCATION_TOLD, EVENT_TOLD);
                case REMEDIATION -> EnumSet.of(REMEDIATION_MADE, OUT_OF_SERVICE_SET, OUT_OF_SERVICE_TAKEN_OFF,
                        REMEDIATION_TAKEN_BACK, CLUSTER_RECORD_WRITTEN);
                case START ->
                    EnumSet.of(GROUP_HELD, GATE_TRIED, RECORD_MADE, POD_HELD, NODE_RECORD_MADE, CLAIMED, EPOCH_SHOWN,
                            GATE_OPENED, STATUS_WRITTEN, RECORD_CHANGED);
                case ADOPTION -> EnumSet.of(POD_STAMPED);
                case NEXT_REFUSED -> EnumSet.of(WORKLOAD_WOKEN);
                case JOB_LEFT -> EnumSet.of(POD_FAILED);
                case REPLACEMENT -> EnumSet.of(STOP_RECORDED, POD_LET_GO, ADMITTED, GATE_OPENED);
                case NODE_LOSS -> EnumSet.of(POD_DELETED, RELEASED, FENCE_ASKED, JOB_MADE, FENCE_REPORTED,
                        STOP_RECORDED, POD_FORCED, NODE_RECORD_CHANGED, CLAIMED, GATE_OPENED);
                case DELETION -> EnumSet.of(RELEASED, POD_LET_GO, RECORD_LET_GO, GROUP_LET_GO);
                case STRANGER_LEFT -> EnumSet.of(INSTANCE_FORGOTTEN);
            };
        }
    }

    private static boolean switchedOff(Scene scene) {
        FencingSteps.jobPod(scene).ifPresent(p -> {
            if (scene.node(1).hanging()) {
                scene.node(1).crash();
            }
            scene.kubectl("patch", "pod", p, "--subresource=status", "-p", "{\"status\":{\"phase\":\"Succeeded\"}}");
        });
        return FencingSteps.succeededReason(scene).filter("MethodSucceeded"::equals).isPresent();
    }

    private static List<Taint> taints(Scene scene) {
        return scene.client().nodes().withName(scene.node(1).name()).get().getSpec().getTaints().stream()
                .filter(t -> "quorate".equals(t.getValue())).toList();
    }

    private static List<Relocation> relocations(Scene scene) {
        return scene.client().resources(Relocation.class).inNamespace(scene.namespace()).list().getItems();
    }

    private static void back(Scene scene) {
        scene.awaitActive(2);
        serves(scene);
    }

    private static void serves(Scene scene) {
        if (!scene.node(1).running()) {
            scene.node(1).boot();
        }
        scene.until("its node counts again", s -> s.group().getStatus().quorum().summary().equals("3/3"));
    }

    /** One course, and a fault that strikes its writes one after another. */
    private record Crash(Course course, Fault fault, List<WriteSite> sites) {

        @Override
        public String toString() { return course + ": " + fault + " at " + sites; }
    }

    /** {@code -Dcase=START,CLAIMED,CONFLICT} selects cases by a regular expression. */
    static List<Crash> crashes() {
        return Shard.select("crash points", Stream.of(Course.values()).flatMap(CrashPointsTest::of).toList());
    }

    private static Stream<Crash> of(Course course) {
        var wanted = Pattern.compile(System.getProperty("case", ".*"));
        return Stream.of(Fault.values()).flatMap(fault -> {
            var sites = course.writes().stream().filter(site -> !endless(site, fault))
                    .filter(site -> wanted.matcher(course + "," + site + "," + fault).matches()).toList();
            var most = fault.kills() ? DEATHS : sites.size();
            return IntStream.iterate(0, i -> i < sites.size(), i -> i + most)
                    .mapToObj(i -> new Crash(course, fault, sites.subList(i, Math.min(i + most, sites.size()))));
        });
    }

    /**
     * The SDK goes by its cache: until a watch has told of the finalizer that it has put on itself, it puts it on again and
     * looks no further. Watches lose no single event; one that is silent is made anew, and then tells.
     */
    private static boolean endless(WriteSite site, Fault fault) {
        return site == GROUP_HELD && fault == Fault.EVENT_LOST;
    }

    @Test
    void every_kind_of_write_is_struck() {
        var struck = Stream.of(Course.values()).flatMap(c -> c.writes().stream()).collect(Collectors.toSet());
        assertThat(struck).containsExactlyInAnyOrder(WriteSite.values());
    }

    @ParameterizedTest(name = "{0}", allowZeroInvocations = true)
    @MethodSource("crashes")
    @Tag(Tags.SHARDED)
    void a_group_gets_where_it_should(Crash crash, Scene scene) throws Exception {
        var course = crash.course();
        try (var observer = new Observer(scene.plane(), scene.namespace());
                var strikes = new Strikes(scene, crash.fault(), wire -> course.operator(scene, wire))) {
            course.before(scene);
            var all = strikes.each(Set.copyOf(crash.sites()));
            course.begin(scene);
            course.end(scene);
            all.get();
            course.end(scene);

            scene.awaitRest();
            assertThat(strikes.unlisted()).as("writes that this test does not know").isEmpty();
            assertThat(observer.fouls()).isEmpty();
        }
        crash.sites().forEach(site -> PASSED.add(List.of(site, crash.fault())));
    }

    @AfterAll
    static void covered() {
        System.out.printf("crash points: %d kinds of writes, %d of %d pairs of write and fault%n",
                PASSED.stream().map(List::getFirst).distinct().count(), PASSED.size(),
                WriteSite.values().length * Fault.values().length);
    }
}
