package io.quorate.e2e.realnodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.e2e.cluster.ClusterWait;
import io.quorate.e2e.fixture.Sharded;
import io.quorate.e2e.fixture.realnode.OnRealNodes;
import io.quorate.e2e.fixture.realnode.RealCluster;
import io.quorate.e2e.realnode.RealNode;
import io.quorate.e2e.storage.TestWatchdog;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the simulated watchdog without Quorate. A watchdog that forgave a mistake would hide it in all other tests. */
@OnRealNodes
@Sharded
class TestWatchdogTest {

    @Test
    void only_a_magic_close_disarms_it_and_a_reset_keeps_the_node_cut_off(@TempDir Path dir) {
        try (var cluster = RealCluster.plain(dir)) {
            cluster.addWatchdogs(TestWatchdog.DEVICE);
            var node = cluster.node(1);
            var watchdog = cluster.watchdogs().getFirst();

            assertThatThrownBy(() -> node.shell("exec 3>/run/watchdog 4>/run/watchdog")).hasMessageContaining("busy");
            assertThat(watchdog.isArmed()).isTrue();
            // wdctl, of util-linux, ends with a magic close.
            assertThat(node.shell("wdctl --settimeout 2 /run/watchdog")).contains("MAGICCLOSE", "2 seconds");
            ClusterWait.until("the watchdog is disarmed", () -> !watchdog.isArmed());

            node.linkDown();
            var firstBoot = node.bootId();
            var opened = Instant.now();
            node.shell("exec 3>/run/watchdog; printf V >&3; printf . >&3");

            ClusterWait.until("the node boots again", () -> !node.bootId().equals(firstBoot) && !watchdog.isArmed()
                    && !node.shell("ls /run/watchdog").isEmpty());
            assertThat(watchdog.resets()).singleElement()
                    .satisfies(reset -> assertThat(reset).isBetween(opened.plusSeconds(2), opened.plusSeconds(10)));
            assertThat(hasCarrier(node)).isFalse();
            node.repair();
            assertThat(hasCarrier(node)).isTrue();
        }
    }

    private static boolean hasCarrier(RealNode node) {
        return node.shell("cat /sys/class/net/eth0/carrier").strip().equals("1");
    }
}
