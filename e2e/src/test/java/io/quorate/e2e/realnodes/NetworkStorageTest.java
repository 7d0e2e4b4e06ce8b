package io.quorate.e2e.realnodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.e2e.fixture.Sharded;
import io.quorate.e2e.fixture.realnode.EmulatedNodes;
import io.quorate.e2e.fixture.realnode.NetworkVolumeGroups;
import io.quorate.e2e.fixture.realnode.NodesWithAgents;
import io.quorate.e2e.fixture.realnode.OnRealNodes;
import io.quorate.e2e.fixture.realnode.Story;
import io.quorate.e2e.networkstorage.NetworkVolume;
import io.quorate.e2e.networkstorage.StorageClients;
import io.quorate.e2e.networkstorage.StoragePackages;
import io.quorate.e2e.networkstorage.StorageServer;
import io.quorate.e2e.realnode.VirtualMachine;
import io.quorate.e2e.realnode.VirtualNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Fails groups over from a virtual machine that writes to Ceph RBD and NFS with its kernel's clients, and has softdog as its
 * watchdog. No fencing method exists. A late write is any change of a volume after its successor has stopped.
 */
@EnabledIfSystemProperty(named = "qemu", matches = "true", disabledReason = "optional: -Dqemu runs it")
@Isolated
@OnRealNodes
@Sharded
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class NetworkStorageTest {

    /** Both are longer than the defaults, because the emulated agent and guard can stall for seconds. */
    private static final Duration HOLD = Duration.ofSeconds(13);
    private static final Duration WATCHDOG_TIMEOUT = Duration.ofSeconds(7);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    static Path dir;
    private static NodesWithAgents nodes;
    private static StorageServer server;
    private static VirtualNode machine;

    @BeforeAll
    static void boot() {
        var kernel = VirtualMachine.prepare().withOneCpu();
        var packages = StoragePackages.prepare();
        nodes = new NodesWithAgents(dir, "unused", Optional.of(VirtualNode.WATCHDOG));
        nodes.cluster.setTiming(HOLD, WATCHDOG_TIMEOUT);
        server = new StorageServer(nodes.cluster.bootServer(), packages, dir.resolve("storage"));
        machine = EmulatedNodes.add(nodes.cluster, kernel);
        var clients = new StorageClients(nodes.cluster.plane(), packages, server);
        nodes.cluster.nodes().forEach(clients::install);
        clients.install(machine);
        machine.boot(dir.resolve("image.tar"));
    }

    @AfterAll
    static void shutDown() {
        if (nodes != null) {
            nodes.close();
        }
    }

    private static NetworkVolumeGroups groups(String name, UnaryOperator<Story> settings, NetworkVolume.Kind... kinds) {
        return new NetworkVolumeGroups(nodes.cluster, machine, server, name, List.of(kinds), settings);
    }

    static IntStream runs() { return IntStream.rangeClosed(1, Integer.getInteger("qemu.runs", 1)); }

    @ParameterizedTest(name = "run {0}")
    @MethodSource("runs")
    @Order(3)
    void a_machine_that_cannot_flush_is_reset_before_the_failover(int run) {
        try (var groups = groups("cut-" + run, UnaryOperator.identity(), NetworkVolume.Kind.values())) {
            groups.start();

            machine.linkDown();

            await("the machine is reset").atMost(Duration.ofMinutes(1)).until(() -> !machine.running());
            assertThat(machine.console()).contains("softdog: Initiating system reboot");
            assertThat(groups.all()).allSatisfy(group -> {
                assertThat(group.lastInstance()).as("the last instance before the reset")
                        .isEqualTo(group.oldInstance());
                // One hanging volume is enough for the reset, which would hide a wrong verdict on another.
                assertThat(flushedPods()).noneMatch(line -> line.contains(group.oldInstance()));
            });
            machine.boot();
            var leftBySuccessors = groups.awaitFailoverAndStop();
            machine.linkUp();
            assertThat(groups.awaitCleanup()).isEqualTo(leftBySuccessors);
        }
    }

    /** One volume at a time: under emulation, four pods need longer than the timeout to exit. */
    @ParameterizedTest
    @EnumSource
    @Order(2)
    void a_machine_that_can_flush_does_so_and_is_not_reset(NetworkVolume.Kind kind) {
        try (var groups = groups("flushed", UnaryOperator.identity(), kind)) {
            groups.start();

            machine.muteExceptFor(server.node());

            var leftBySuccessors = groups.awaitFailoverAndStop();
            assertThat(machine.running())
                    .as("the machine runs. A reset is safe, and happens if this host is too busy for the flush")
                    .isTrue();
            assertThat(groups.all()).as(() -> "neither flushed nor reset. The guard logged: " + machine.logsOf("guard"))
                    .allSatisfy(
                            group -> assertThat(flushedPods()).anyMatch(line -> line.contains(group.oldInstance())));
            machine.unmute();
            assertThat(groups.awaitCleanup()).isEqualTo(leftBySuccessors);
            assertThat(machine.running()).isTrue();
        }
    }

    /** The control: these groups arm no watchdog. It runs first to warm the agent up, whose first votes can be late. */
    @Test
    @Order(1)
    void freezing_alone_lets_the_machine_overwrite_the_data_of_the_successor() {
        try (var groups = groups("frozen", Story::withFreezingAlone, NetworkVolume.Kind.values())) {
            groups.start();

            machine.linkDown();

            var _ = groups.awaitFailoverAndStop();
            machine.linkUp();
            var contents = groups.awaitCleanup();
            assertThat(groups.all()).allSatisfy(group -> assertThat(contents.get(group.volume().kind()).writers())
                    .as(group.volume().name()).contains(group.oldInstance()));
        }
    }

    private static List<String> flushedPods() {
        return machine.logsOf("guard").lines().filter(line -> line.contains("Flushed")).toList();
    }
}
