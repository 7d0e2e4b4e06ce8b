package io.quorate.port.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

class ClientTimeoutTest {

    @Test
    void a_failure_without_a_message_is_described_by_its_cause() {
        var timeout = new KubernetesClientException(null, new TimeoutException());

        assertThat(KubernetesApi.told(timeout).orElseThrow()).hasMessageContaining("TimeoutException");
    }
}
