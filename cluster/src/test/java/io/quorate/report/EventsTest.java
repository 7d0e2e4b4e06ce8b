package io.quorate.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.fabric8.kubernetes.client.server.mock.KubernetesMockServer;
import io.quorate.port.client.KubernetesApi;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

@EnableKubernetesMockClient(crud = true, https = false)
class EventsTest {

    KubernetesClient client;
    KubernetesMockServer server;
    private final Logger logger = Logger.getLogger(Events.class.getName());
    private final List<String> logged = new ArrayList<>();
    private Events events;

    @BeforeEach
    void captureTheLog() {
        events = new Events(new KubernetesApi(client, "quorate-system"), Clock.systemUTC(), Runnable::run);
        logger.setLevel(Level.INFO);
        logger.setFilter(entry -> {
            logged.add(entry.getMessage());
            return false;
        });
    }

    @AfterEach
    void restoreTheLog() {
        logger.setLevel(null);
        logger.setFilter(null);
    }

    @Test
    void the_log_names_kind_namespace_and_name() {
        events.tell(new PodBuilder().withNewMetadata().withNamespace("shop").withName("db-0").endMetadata().build(),
                false, "Example", "text");

        assertThat(logged).containsExactly("Pod shop/db-0: Example: text");
    }

    @Test
    void the_log_names_no_namespace_for_a_cluster_scoped_object() {
        server.expect().post().withPath("/api/v1/namespaces/default/events")
                .andReturn(403, new StatusBuilder().withCode(403).withMessage("no events here").build()).always();

        events.tell(new NodeBuilder().withNewMetadata().withName("w1").endMetadata().build(), false, "Example", "text");

        assertThat(logged).containsExactly("Node w1: Example: text",
                "Cannot write the event Example for Node w1; the event is dropped: no events here");
    }
}
