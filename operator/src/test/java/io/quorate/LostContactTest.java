package io.quorate;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.Interceptor;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.quorate.agents.AgentRegistry;
import io.quorate.agents.AgentSyncHandler;
import io.quorate.config.Settings;
import io.quorate.wire.SyncRequest;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/** The leader's node loses the API server, but still reaches the agents. */
@EnableKubernetesMockClient(crud = true, https = false)
class LostContactTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    KubernetesClient client;

    private volatile boolean disconnected;

    @Test
    void a_leader_serves_no_agents_while_a_standby_may_have_replaced_it() throws Exception {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor();
                var connection = disconnectableClient();
                var operator = new QuorateOperator(connection, Settings.from(Map.of("QUORATE_LEASE_NAME", "")),
                        Clock.systemUTC(), Optional.of(new AgentRegistry(_ -> "key", Optional.empty())))) {
            operator.start();
            var _ = threads.submit(() -> {
                operator.awaitEnd();
                return operator;
            });
            var leader = Awaitility.await().atMost(TIMEOUT).until(operator::agents, Optional::isPresent).orElseThrow();
            var version = poll(leader, "");
            var waiting = threads.submit(() -> poll(leader, version));

            disconnected = true;

            Awaitility.await("the long poll ends").atMost(TIMEOUT).until(waiting::isDone);
            assertThat(operator.agents()).isEmpty();
            assertThat(operator.leads()).isTrue();

            disconnected = false;

            Awaitility.await("it serves agents again").atMost(TIMEOUT).until(() -> operator.agents().isPresent());
        }
    }

    private static String poll(AgentSyncHandler.Leader leader, String knownVersion) throws InterruptedException {
        return AgentSyncHandler
                .awaitResponse(leader, "w1", new SyncRequest(1, "127.0.0.1", 7412, knownVersion, List.of(), null),
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 8443), TIMEOUT.multipliedBy(2))
                .version();
    }

    private KubernetesClient disconnectableClient() {
        var interceptor = new Interceptor() {
            @Override
            public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
                if (disconnected) {
                    throw new KubernetesClientException("No route to the API server");
                }
            }
        };
        return new KubernetesClientBuilder().withConfig(client.getConfiguration())
                .withHttpClientBuilderConsumer(b -> b.addOrReplaceInterceptor("disconnect", interceptor)).build();
    }
}
