package io.quorate.agent.freeze;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.agent.host.Host;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ContainerExitsTest {

    private static final String ID = "0123456789abcdef".repeat(4);

    private FakePod pod;
    private ContainerExits exits;
    private Duration now = Duration.ZERO;

    @BeforeEach
    void createPod(@TempDir Path scratch) throws IOException {
        pod = new FakePod(scratch);
        exits = new ContainerExits(new Host(pod.cgroupRoot(), "boot", () -> now));
    }

    @ParameterizedTest
    @ValueSource(strings = {"%s", "cri-containerd-%s.scope", "crio-%s.scope"})
    void an_exit_is_reported_one_check_after_it_was_noticed(String name) throws IOException {
        setPopulated("crio-conmon-" + ID + ".scope", true);
        setPopulated(name.formatted(ID), true);
        assertThat(check()).isEmpty();

        setPopulated(name.formatted(ID), false);

        assertThat(check()).isEmpty();
        assertThat(check()).containsExactly(ID);
        assertThat(check()).hasSize(1);
    }

    @Test
    void a_container_whose_cgroup_is_deleted_has_exited() throws IOException {
        setPopulated(ID, true);
        assertThat(check()).isEmpty();

        Files.move(pod.cgroup().directory().resolve(ID), pod.cgroupRoot().resolve("deleted"));

        assertThat(check()).isEmpty();
        assertThat(check()).hasSize(1);
    }

    @Test
    void a_container_that_has_not_started_yet_has_not_exited() throws IOException {
        setPopulated(ID, false);

        assertThat(List.of(check(), check(), check())).allMatch(List::isEmpty);
    }

    @Test
    void only_the_latest_exits_of_a_crashing_container_are_kept() throws IOException {
        for (var restart = 10; restart < 30; restart++) {
            setPopulated(restart + ID.substring(2), true);
            assertThat(check()).hasSizeLessThanOrEqualTo(8);
            setPopulated(restart + ID.substring(2), false);
        }

        assertThat(check()).hasSize(8).last().asString().startsWith("28");
    }

    private List<String> check() {
        now = now.plusSeconds(2);
        exits.refresh(Set.of(pod.uid()));
        return exits.of(pod.uid());
    }

    private void setPopulated(String container, boolean populated) throws IOException {
        var directory = Files.createDirectories(pod.cgroup().directory().resolve(container));
        Files.writeString(directory.resolve("cgroup.freeze"), "0");
        Files.writeString(directory.resolve("cgroup.events"), "populated " + (populated ? 1 : 0) + "\nfrozen 0\n");
    }
}
