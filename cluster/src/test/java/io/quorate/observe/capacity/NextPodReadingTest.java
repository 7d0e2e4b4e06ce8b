package io.quorate.observe.capacity;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.quorate.core.record.Workload;
import io.quorate.fixture.Manifests;
import io.quorate.observe.workload.WorkloadReading;
import io.quorate.port.Api;
import io.quorate.port.ApiException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NextPodReadingTest {

    private static final String PLAIN = "{containers: [{name: db}]}";

    private final AtomicLong now = new AtomicLong();
    private final Map<String, StatefulSet> sets = new HashMap<>();
    private UnaryOperator<Pod> admission = UnaryOperator.identity();
    private int createDryRuns;

    private final Api api = (Api) Proxy.newProxyInstance(Api.class.getClassLoader(), new Class<?>[]{Api.class},
            (_, method, arguments) -> switch (method.getName()) {
                case "statefulSet", "untrimmed" -> Optional.of(sets.get((String) arguments[arguments.length - 1]));
                case "createDryRun" -> {
                    createDryRuns++;
                    yield admission.apply((Pod) arguments[0]);
                }
                default -> null;
            });
    private final AdmissionDryRuns dryRuns = new AdmissionDryRuns(api, now::get);

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void what_only_the_running_pod_has_does_not_count(boolean idle) {
        var forecast = read("db", "{containers: [{name: db, resources: {requests: {cpu: 1}}}]}",
                "{nodeSelector: {queue: w1}, containers: [{name: db, resources: {requests: {cpu: 8}}}]}", idle);

        assertThat(forecast.pods().getFirst().getSpec().getNodeSelector()).isEmpty();
        assertThat(forecast.nextPods().requests()).containsEntry("main", Map.of("cpu", 1000L));
        assertThat(createDryRuns).isEqualTo(idle ? 1 : 0);
    }

    @Test
    void what_admission_adds_to_every_pod_counts() {
        admission = pod -> new PodBuilder(pod).editSpec().addToNodeSelector("pool", "team").endSpec().build();

        assertThat(read("db", PLAIN, "{nodeSelector: {pool: team}, containers: [{name: db}]}", true).pods().getFirst()
                .getSpec().getNodeSelector())
                .containsEntry("pool", "team");
    }

    @Test
    void the_idle_workloads_of_a_namespace_share_one_dry_run_in_fifteen_minutes() {
        for (var minutes = 0; minutes < 600; minutes += 5) {
            IntStream.range(0, 10).forEach(i -> read("db" + i, PLAIN, PLAIN, true));
            now.addAndGet(Duration.ofMinutes(5).toNanos());
        }

        assertThat(createDryRuns).isBetween(30, 40);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            403 | exceeded quota: q, requested: pods=1, used: pods=1, limited: pods=1                  | 0
            403 | exceeded quota: q, requested: cpu=1,pods=1, used: cpu=1500m,pods=1, limited: cpu=1,pods=1 | 1
            422 | images must come from registry.example                                             | 1
            500 | failed calling webhook                                                             | 0
            """)
    void a_rejected_dry_run_is_a_risk_unless_the_running_pod_causes_it(int code, String message, int risks) {
        admission = _ -> {
            throw new ApiException(code, false, message, null);
        };

        assertThat(read("db", PLAIN, PLAIN, true).nextPods().risks()).hasSize(risks)
                .allMatch(r -> r.message().endsWith(message));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            containers: [{name: db, ports: [{hostPort: 1883}]}]                                       | host ports
            schedulerName: volcano                                                                    | custom scheduler
            resourceClaims: [{name: gpu}]                                                             | resourceClaims
            affinity: {podAffinity: {REQUIRED: [{topologyKey: zone}]}}                                | required podAffinity
            affinity: {podAntiAffinity: {REQUIRED: [{labelSelector: {matchLabels: {app: web}}}]}}     | required podAntiAffinity
            affinity: {podAntiAffinity: {REQUIRED: [{labelSelector: {matchLabels: {app: db}}}]}}      |
            topologySpreadConstraints: [{whenUnsatisfiable: DoNotSchedule, labelSelector: {}}]        | topologySpreadConstraints
            topologySpreadConstraints: [{whenUnsatisfiable: ScheduleAnyway, labelSelector: {}}]       |
            """)
    void a_rule_that_quorate_does_not_evaluate_is_a_risk_unless_it_concerns_only_the_workload_itself(String rule,
            String named) {
        var spec = "{" + rule.replace("REQUIRED", "requiredDuringSchedulingIgnoredDuringExecution") + "}";

        assertThat(read("db", spec, spec, false).nextPods().risks()).hasSize(named == null ? 0 : 1)
                .allMatch(r -> r.message().contains(named));
    }

    private NextPodReading.Forecast read(String name, String template, String running, boolean idle) {
        sets.put(name, Manifests.read("""
                metadata: {namespace: shop, name: %1$s, uid: %1$s}
                spec: {template: {metadata: {labels: {app: db}}, spec: %2$s}}
                """.formatted(name, template), StatefulSet.class));
        var pod = Manifests.read("{metadata: {namespace: shop, name: db-0, labels: {app: db}}, spec: " + running + "}",
                Pod.class);
        pod.getSpec().setNodeName("w1");
        var found = new WorkloadReading.Found(new Workload.Valid("StatefulSet", name), Optional.empty(),
                Optional.of(new WorkloadReading.Maker(null, Map.of("app", "db"))), Optional.empty(), Map.of());
        return new NextPodReading(api, dryRuns, "shop",
                idle ? AdmissionDryRuns.When.IF_DUE : AdmissionDryRuns.When.NEVER)
                .read(Map.of("main", found), List.of(pod));
    }
}
