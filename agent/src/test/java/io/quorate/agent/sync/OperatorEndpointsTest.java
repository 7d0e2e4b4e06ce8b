package io.quorate.agent.sync;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import org.junit.jupiter.api.Test;

class OperatorEndpointsTest {

    private static final URI SERVICE = URI.create("https://quorate-agents.quorate-system.svc/agents");
    private static final URI LEADER = URI.create("https://10.1.2.3:8443/agents");

    private final OperatorEndpoints operators = new OperatorEndpoints(SERVICE);

    @Test
    void who_answered_is_asked_again_by_its_own_address_until_it_fails() {
        assertThat(operators.next()).isEqualTo(SERVICE);
        operators.onResponse("10.1.2.3:8443");
        assertThat(operators.next()).isEqualTo(LEADER);
        operators.onResponse("10.1.2.3:8443");

        assertThat(operators.failOver()).as("the Service is left").isTrue();
        assertThat(operators.next()).isEqualTo(SERVICE);
        assertThat(operators.failOver()).isFalse();

        operators.onResponse("10.1.2.3:8443");
        assertThat(operators.next()).as("it was there before").isEqualTo(LEADER);
    }

    /** As while both are being upgraded. */
    @Test
    void a_replica_that_does_not_tell_its_address_is_asked_by_the_service() {
        operators.onResponse(null);

        assertThat(operators.next()).isEqualTo(SERVICE);
    }

    @Test
    void a_replica_that_never_answered_by_its_address_is_asked_by_the_service() {
        operators.onResponse("10.1.2.3:8443");
        operators.failOver();

        operators.onResponse("10.1.2.3:8443");

        assertThat(operators.next()).isEqualTo(SERVICE);
        operators.onResponse("10.1.2.4:8443");
        assertThat(operators.next()).isEqualTo(URI.create("https://10.1.2.4:8443/agents"));
    }
}
