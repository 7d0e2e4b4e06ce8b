package io.quorate.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.Serialization;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.core.reason.Reason;
import io.quorate.observe.DrainCheck;
import io.quorate.port.ApiException;
import io.quorate.port.EvictionApi;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DrainWebhookMonitorTest {

    private final ApiException denied = error(400,
            "admission webhook \"drain.quorate.io\" denied the request: " + EvictionApi.CHECK_ANSWER);
    private final ApiException notFound = error(404, "pods \"quorate_drain_check\" not found");

    private final ResourceGroup db = group("db", true, "{}");
    private final ResourceGroup queue = group("queue", true, "{}");
    private final ResourceGroup plain = group("plain", false, "{}");
    private final List<ResourceGroup> groups = new ArrayList<>(List.of(plain, new ResourceGroup(), db, queue));
    private final List<ResourceGroup> enqueued = new ArrayList<>();
    private final List<String> requests = new ArrayList<>();
    private ApiException answer = denied;
    private long now;
    private final DrainWebhookMonitor monitor = new DrainWebhookMonitor(Optional.of(new DrainCheck((namespace, _) -> {
        requests.add(namespace);
        throw answer;
    })), () -> groups, enqueued::add, () -> now);

    @Test
    void one_request_a_minute_verifies_all_groups_and_enqueues_them_once() {
        assertThat(reason(db)).isEqualTo(Reason.DrainWebhookUnverified);

        pass(180);

        assertThat(reason(queue)).isEqualTo(Reason.DrainWebhookReachable);
        assertThat(requests).containsExactly("shop", "shop", "shop");
        assertThat(enqueued).containsExactly(db, queue);
    }

    @Test
    void nothing_is_requested_until_a_group_that_blocks_drains_is_reconciled() {
        assertThat(monitor.conditionOf(plain)).isEmpty();

        pass(180);

        assertThat(requests).isEmpty();
    }

    @Test
    void the_checks_end_with_the_last_group_and_their_result_is_not_used_for_a_later_one() {
        verified();
        groups.retainAll(List.of(plain));

        pass(180);

        assertThat(requests).hasSize(1);
        assertThat(reason(db)).isEqualTo(Reason.DrainWebhookUnverified);
    }

    @Test
    void a_webhook_that_needs_some_seconds_to_start_is_not_reported() {
        answer = notFound;
        reason(db);
        pass(19);
        assertThat(reason(db)).isEqualTo(Reason.DrainWebhookUnverified);

        answer = denied;
        pass(5);

        assertThat(reason(db)).isEqualTo(Reason.DrainWebhookReachable);
    }

    @Test
    void single_failures_do_not_add_up() {
        verified();

        for (var i = 0; i < 10; i++) {
            answer = notFound;
            pass(60);
            answer = denied;
            pass(5);
        }

        assertThat(requests).hasSize(21);
        assertThat(enqueued).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"404, pods not found, DrainWebhookUnreachable", "403, forbidden, DrainWebhookUnverified",
            "500, failed calling webhook, DrainWebhookUnverified",
            "404, admission webhook denied the request, DrainWebhookUnverified"})
    void a_lasting_failure_is_reported_once_and_so_is_the_recovery(int code, String message, Reason expected) {
        verified();
        answer = error(code, message);

        pass(80);
        assertThat(reason(db)).isEqualTo(expected);
        answer = error(code, message + " again");
        pass(180);
        assertThat(enqueued).containsExactly(db, queue);

        answer = denied;
        pass(15);
        assertThat(reason(db)).isEqualTo(Reason.DrainWebhookReachable);
        assertThat(enqueued).hasSize(4);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 503, 504})
    void an_unavailable_api_server_changes_nothing(int code) {
        verified();
        answer = error(code, "unavailable");

        pass(300);

        assertThat(reason(db)).isEqualTo(Reason.DrainWebhookReachable);
        assertThat(enqueued).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"DrainWebhookReachable, DrainWebhookReachable", "DrainWebhookUnreachable, DrainWebhookUnreachable",
            "DrainWebhookDisabled, DrainWebhookUnverified", "OfALaterVersion, DrainWebhookUnverified"})
    void a_new_leader_keeps_the_previous_result_until_it_has_its_own(String previous, Reason expected) {
        assertThat(reason(group("db", true, "{conditions: [{type: DrainProtected, reason: " + previous + "}]}")))
                .isEqualTo(expected);
    }

    @Test
    void a_disabled_webhook_is_reported_at_once() {
        var disabled = new DrainWebhookMonitor(Optional.empty(), () -> groups, enqueued::add, () -> now);

        assertThat(disabled.conditionOf(db)).contains(DrainCheck.DISABLED);
        assertThat(disabled.conditionOf(plain)).isEmpty();
    }

    private void verified() {
        reason(db);
        pass(1);
        enqueued.clear();
    }

    private void pass(int seconds) {
        for (var i = 0; i < seconds; i++) {
            monitor.poll();
            now += Duration.ofSeconds(1).toNanos();
        }
    }

    private Reason reason(ResourceGroup group) { return monitor.conditionOf(group).orElseThrow().reason(); }

    private static ApiException error(int code, String message) { return new ApiException(code, false, message, null); }

    private static ResourceGroup group(String name, boolean blockDrain, String status) {
        return Serialization.unmarshal("""
                metadata: {namespace: shop, name: %s, uid: uid, generation: 1}
                spec: {nodes: [n1, n2, n3], failover: {blockDrain: %s}}
                status: %s
                """.formatted(name, blockDrain, status), ResourceGroup.class);
    }
}
