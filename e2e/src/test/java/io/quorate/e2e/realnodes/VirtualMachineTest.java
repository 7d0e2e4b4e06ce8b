package io.quorate.e2e.realnodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.e2e.fixture.Sharded;
import io.quorate.e2e.fixture.realnode.EmulatedNodes;
import io.quorate.e2e.fixture.realnode.NodesWithAgents;
import io.quorate.e2e.fixture.realnode.OnRealNodes;
import io.quorate.e2e.fixture.realnode.Story;
import io.quorate.e2e.realnode.VirtualMachine;
import io.quorate.e2e.realnode.VirtualNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Tests the agent on a virtual machine with systemd, its cgroup driver and cgroup v2. The clock is an hour ahead and runs 1 % slow. */
@EnabledIfSystemProperty(named = "qemu", matches = "true", disabledReason = "optional: -Dqemu runs it")
@Isolated
@OnRealNodes
@Sharded
class VirtualMachineTest {

    /** systemd 252.4 to 255 thaws a pod's slice when it stops one of the containers. Prints the freezer state of the writer. */
    private static final String STOP_SIDECAR = """
            cd /sys/fs/cgroup/kubepods.slice/*/*%s.slice
            scope() { dirname "$(grep -lx "$(pgrep -nf "$1")" */cgroup.procs)"; }
            writer=$(scope '^/node write')
            systemctl stop --no-block "$(scope '^/node pause')" 2>/dev/null
            cat "$writer/cgroup.freeze"
            """;
    /** Under emulation, starting or removing a pod of two containers can take more than two minutes. */
    private static final Duration TIMEOUT = Duration.ofMinutes(6);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    static Path dir;
    private static NodesWithAgents nodes;
    private static VirtualNode machine;

    @BeforeAll
    static void boot() {
        var kernel = VirtualMachine.prepare();
        nodes = new NodesWithAgents(dir, "unused");
        machine = EmulatedNodes.add(nodes.cluster, kernel);
        machine.boot(dir.resolve("image.tar"));
    }

    @AfterAll
    static void shutDown() {
        if (nodes != null) {
            nodes.close();
        }
    }

    private static Story story(String name) {
        EmulatedNodes.awaitEligible(nodes.cluster, machine);
        return new Story(nodes.cluster, name, List.of(machine.name(), "n2", "n3")).withSidecar().withTimeout(TIMEOUT);
    }

    @Test
    void an_isolated_machine_freezes_the_cgroup_and_thaws_it_when_the_network_returns() {
        try (var story = story("frozen")) {
            var before = story.beginsByVotes();

            machine.linkDown();
            story.awaitSilence();
            machine.linkUp();

            story.goesOn();
            assertThat(story.writes().last().uid()).isEqualTo(before.uid());
        }
    }

    @Test
    void a_group_fails_over_from_an_isolated_machine() {
        try (var story = story("left")) {
            var before = story.begins();
            story.awaitVotes();

            machine.linkDown();

            story.awaitActiveByVotes(2);
            assertThat(machine.shell(STOP_SIDECAR.formatted(before.uid().replace('-', '_'))))
                    .as("the writer's own cgroup is frozen")
                    .isEqualTo("1\n");
            story.goesOn();
            assertThat(story.writes().turns()).containsExactly(before.uid(), story.writes().last().uid());
            machine.linkUp();
            story.until("the old pod's cgroup is removed", () -> !machine.hasCgroupOf(before.uid()));
        }
    }

    @Test
    void a_group_fails_over_from_a_machine_that_is_powered_off() {
        try (var story = story("off")) {
            story.begins();
            story.awaitVotes();

            machine.linkDown();
            machine.powerOff();
            story.awaitActiveByVotes(2);

            machine.boot();
            machine.linkUp();
            machine.awaitReady();
        }
    }

    /** The kubelet restarts the two processes, which must find the pod's cgroup by themselves. */
    @Test
    void a_machine_freezes_the_cgroup_after_its_agent_and_guard_were_killed() {
        try (var story = story("killed")) {
            var before = story.beginsByVotes();

            machine.linkDown();
            machine.shell("pkill -KILL -f io.quorate.agent");
            story.awaitSilence();
            machine.linkUp();

            story.goesOn();
            assertThat(story.writes().last().uid()).isEqualTo(before.uid());
        }
    }

    @Test
    void a_machine_that_reboots_while_isolated_does_not_start_the_old_instance() {
        try (var story = story("rebooted")) {
            var before = story.begins();
            story.awaitVotes();

            machine.linkDown();
            machine.powerOff();
            machine.boot();
            story.awaitActiveByVotes(2);
            story.until("the kubelet runs", () -> machine.shell("systemctl is-active kubelet").equals("active\n"));
            machine.linkUp();
            machine.awaitReady();
            nodes.cluster.awaitAgents(4);

            assertThat(story.writes().turns()).containsExactly(before.uid(), story.writes().last().uid());
        }
    }

    /** The machine's uptime stops during the pause, so the permit is still valid. {@link Story#close} checks the documented limit. */
    @Test
    void a_resumed_machine_stops_the_old_instance_when_its_permit_expires() {
        try (var story = story("paused")) {
            var before = story.begins();
            story.awaitVotes();

            machine.pause();
            story.pardons(before);
            story.awaitActiveByVotes(2);
            // Without a network, the agent cannot learn of the failover from the operator.
            machine.linkDown();
            machine.resume();
            story.until("the old pod is frozen", () -> machine.shell("cat /sys/fs/cgroup/kubepods.slice/*/*"
                    + before.uid().replace('-', '_') + ".slice/cgroup.events").contains("frozen 1"));
            machine.linkUp();

            story.until("the old pod's cgroup is removed", () -> !machine.hasCgroupOf(before.uid()));
            System.out.printf("The resumed instance wrote beside its successor for %d ms.%n",
                    story.writes().overlapOf(before.uid()).toMillis());
        }
    }
}
