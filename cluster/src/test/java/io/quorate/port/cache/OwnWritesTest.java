package io.quorate.port.cache;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.util.List;
import org.junit.jupiter.api.Test;

class OwnWritesTest {

    private final OwnWrites ownWrites = new OwnWrites();

    private static Pod pod(String version) {
        return new PodBuilder().withNewMetadata().withNamespace("shop").withName("db-0").withUid("u1")
                .withResourceVersion(version).endMetadata().build();
    }

    @Test
    void a_write_hides_an_older_version_in_the_informer_cache() {
        ownWrites.add(pod("2"));
        assertThat(ownWrites.overlay(Pod.class, List.of(pod("1")))).containsExactly(pod("2"));
    }

    @Test
    void a_write_is_dropped_once_the_informer_has_caught_up() {
        ownWrites.add(pod("2"));
        assertThat(ownWrites.overlay(Pod.class, List.of(pod("10")))).containsExactly(pod("10"));
        assertThat(ownWrites.overlay(Pod.class, List.of(pod("1")))).as("the write is no longer held")
                .containsExactly(pod("1"));
    }
}
