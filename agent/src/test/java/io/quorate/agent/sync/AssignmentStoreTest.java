package io.quorate.agent.sync;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.quorate.core.voting.LeaseTiming;
import io.quorate.core.voting.Member;
import io.quorate.core.voting.VotingConfig;
import io.quorate.wire.Assignment;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AssignmentStoreTest {

    private static final Member W1 = new Member("w1", 1);
    private static final Member W2 = new Member("w2", 2);
    private static final Member W3 = new Member("w3", 3);
    private static final Assignment ACTIVE = new Assignment("3f0c", "shop/orders-db", "secret",
            Map.of(W1, at("10.0.0.1"), W2, at("10.0.0.2"), W3, at("fd00::3")), 7,
            Optional.of(new VotingConfig(7, List.of(W1, W2, W3), LeaseTiming.of(Duration.ofSeconds(8)))), false, 0,
            Map.of(),
            Set.of("a", "b"));
    private static final Assignment STANDBY = new Assignment("4a11", "shop/cart-db", "other",
            Map.of(W1, at("10.0.0.1")),
            3,
            Optional.empty(), false, 2, Map.of(), Set.of());

    @TempDir
    Path dir;

    private AssignmentStore store;

    private static InetSocketAddress at(String address) {
        return new InetSocketAddress(InetAddress.ofLiteral(address), 7412);
    }

    @BeforeEach
    void storeTwoAssignments() throws IOException {
        store = new AssignmentStore(dir.resolve("duties"));
        store.put(ACTIVE);
        store.put(STANDBY);
    }

    @Test
    void an_assignment_is_delivered_once_and_again_after_a_restart() throws IOException {
        assertThat(store.pollChanges().updated()).containsExactlyInAnyOrder(ACTIVE, STANDBY);
        assertThat(store.pollChanges()).isEqualTo(new AssignmentStore.Changes(List.of(), Set.of()));

        assertThat(new AssignmentStore(dir.resolve("duties")).pollChanges().updated()).containsExactlyInAnyOrder(ACTIVE,
                STANDBY);
    }

    @Test
    void the_directory_is_read_only_after_a_write() throws IOException {
        store.pollChanges();
        Files.delete(dir.resolve("duties").resolve(STANDBY.groupUid()));
        assertThat(store.pollChanges().removed()).isEmpty();

        var next = new Assignment(STANDBY.groupUid(), STANDBY.name(), STANDBY.key(), STANDBY.peers(), 4,
                Optional.empty(), false,
                2,
                Map.of(), Set.of());
        store.put(next);

        assertThat(store.pollChanges().updated()).containsExactly(next);
    }

    @Test
    void a_removal_is_delivered_once() throws IOException {
        store.pollChanges();
        store.remove(ACTIVE.groupUid());

        assertThat(store.pollChanges()).isEqualTo(new AssignmentStore.Changes(List.of(), Set.of(ACTIVE.groupUid())));
        assertThat(store.pollChanges().removed()).isEmpty();
    }

    @Test
    void an_assignment_can_be_redelivered() throws IOException {
        store.pollChanges();
        store.redeliver(STANDBY.groupUid());

        assertThat(store.pollChanges().updated()).containsExactly(STANDBY);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{}", "{\"schema\":2}", "[]",
            "{\"schema\":1,\"group\":\"3f0c\",\"key\":\"k\",\"epoch\":1,\"pods\":[]}",
            "{\"schema\":1,\"group\":\"3f0c\",\"key\":\"k\",\"epoch\":1,\"pods\":[],"
                    + "\"owners\":[{\"node\":\"w1\",\"number\":1,\"address\":\"example.org\",\"port\":1}]}",
            "{\"schema\":1,\"group\":\"3f0c\",\"name\":\"a/b\",\"key\":\"k\",\"epoch\":1,\"pods\":[],"
                    + "\"owners\":[{\"node\":\"w1\",\"number\":1,\"port\":1}]}",
            "{\"schema\":1,\"group\":\"3f0c\",\"name\":\"a/b\",\"key\":\"k\",\"epoch\":1,\"pods\":[],\"owners\":[],"
                    + "\"licence\":{\"epoch\":1}}"})
    void a_corrupt_file_does_not_affect_other_groups(String corrupt) throws IOException {
        Files.writeString(dir.resolve("duties").resolve(ACTIVE.groupUid()), corrupt);

        assertThat(store.pollChanges()).isEqualTo(new AssignmentStore.Changes(List.of(STANDBY), Set.of()));
    }

    @Test
    void an_existing_directory_is_closed_to_other_users(@TempDir Path existing) throws IOException {
        Files.setPosixFilePermissions(existing, PosixFilePermissions.fromString("rwxr-xr-x"));

        var _ = new AssignmentStore(existing);

        assertThat(Files.getPosixFilePermissions(existing)).isEqualTo(PosixFilePermissions.fromString("rwx------"));
    }

    @Test
    void a_group_uid_cannot_name_a_file_outside_the_directory(@TempDir Path node) throws IOException {
        var other = Files.writeString(node.resolve("other"), "unchanged");
        var confined = new AssignmentStore(node.resolve("duties"));

        assertThatIllegalArgumentException().isThrownBy(() -> confined.put(
                new Assignment("../other", "shop/db", "key", Map.of(), 1, Optional.empty(), false, 0, Map.of(),
                        Set.of())));
        assertThatIllegalArgumentException().isThrownBy(() -> confined.remove(other.toString()));

        assertThat(other).hasContent("unchanged");
    }
}
