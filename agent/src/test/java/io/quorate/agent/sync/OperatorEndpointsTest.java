package io.quorate.agent.sync;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.Test;

class OperatorEndpointsTest {

    private static final URI SERVICE = URI.create("https://quorate-agents.quorate-system.svc/agents");
    private static final URI LEADER = URI.create("https://10.1.2.3:8443/agents");

    private final OperatorEndpoints endpoints = new OperatorEndpoints(List.of(SERVICE));

    @Test
    void the_responding_replica_is_used_directly_until_a_request_fails() {
        assertThat(endpoints.next()).isEqualTo(SERVICE);
        respondOnce("10.1.2.3:8443");
        assertThat(endpoints.next()).isEqualTo(LEADER);
        respondOnce("10.1.2.3:8443");

        assertThat(endpoints.failOver(1, false)).as("the Service has not been tried yet").isTrue();
        assertThat(endpoints.next()).isEqualTo(SERVICE);
        assertThat(endpoints.failOver(1, false)).isFalse();

        respondOnce("10.1.2.3:8443");
        assertThat(endpoints.next()).as("the address has worked before").isEqualTo(LEADER);
    }

    /** An older operator sends none, as during an upgrade. */
    @Test
    void the_service_is_used_if_the_replica_sends_no_address() {
        endpoints.onResponse(null);

        assertThat(endpoints.next()).isEqualTo(SERVICE);
    }

    @Test
    void the_service_is_used_if_the_pod_address_never_worked() {
        respondOnce("10.1.2.3:8443");
        endpoints.failOver(1, false);

        respondOnce("10.1.2.3:8443");

        assertThat(endpoints.next()).isEqualTo(SERVICE);
        respondOnce("10.1.2.4:8443");
        assertThat(endpoints.next()).isEqualTo(URI.create("https://10.1.2.4:8443/agents"));
    }

    @Test
    void the_name_is_tried_only_after_the_cluster_ip_has_failed_repeatedly() {
        var clusterIp = URI.create("https://10.96.0.7:443/agents");
        var both = new OperatorEndpoints(List.of(clusterIp, SERVICE));
        for (var failures = 1; failures <= 8; failures++) {
            assertThat(both.next()).isEqualTo(clusterIp);
            both.failOver(failures, false);
        }
        assertThat(both.next()).isEqualTo(SERVICE);

        both.failOver(9, false);
        assertThat(both.next()).isEqualTo(clusterIp);
    }

    @Test
    void the_connection_that_found_the_leader_serves_one_more_poll() {
        endpoints.onResponse("10.1.2.3:8443");
        assertThat(endpoints.next()).isEqualTo(SERVICE);

        endpoints.onResponse("10.1.2.3:8443");
        assertThat(endpoints.next()).isEqualTo(LEADER);
    }

    @Test
    void a_pod_address_at_which_an_overloaded_leader_closed_the_connection_is_tried_again() {
        respondOnce("10.1.2.3:8443");
        endpoints.failOver(1, true);

        respondOnce("10.1.2.3:8443");

        assertThat(endpoints.next()).isEqualTo(LEADER);
    }

    private void respondOnce(String address) {
        endpoints.onResponse(address);
        endpoints.onConnectionClosed();
    }
}
