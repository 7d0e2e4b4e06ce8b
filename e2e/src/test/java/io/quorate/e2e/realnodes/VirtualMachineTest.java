package io.quorate.e2e.realnodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import io.quorate.e2e.fixture.Sampled;
import io.quorate.e2e.fixture.realnode.NodesWithAgents;
import io.quorate.e2e.fixture.realnode.OnRealNodes;
import io.quorate.e2e.fixture.realnode.Story;
import io.quorate.e2e.process.Unmet;
import io.quorate.e2e.realnode.VirtualMachine;
import io.quorate.e2e.realnode.VirtualNode;
import io.quorate.sampling.Area;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Tests the agent on a virtual machine with cgroup v2, whose clock is an hour ahead and runs 1 % slow. */
@Isolated
@OnRealNodes
@Sampled(affectedBy = {Area.FREEZER, Area.VIRTUAL_MACHINE})
class VirtualMachineTest {

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    static Path dir;
    private static NodesWithAgents nodes;
    private static VirtualNode machine;

    @BeforeAll
    static void boot() {
        var kernel = kernel();
        nodes = new NodesWithAgents(dir, "unused");
        machine = nodes.cluster.machine(kernel);
        machine.boot(dir.resolve("image.tar"));
    }

    private static VirtualMachine kernel() {
        try {
            return VirtualMachine.prepare();
        } catch (Unmet e) {
            System.out.println("SKIPPED: VirtualMachineTest: " + e.getMessage());
            return abort(e.getMessage());
        }
    }

    @AfterAll
    static void shutDown() {
        if (nodes != null) {
            nodes.close();
        }
    }

    /**
     * Waits until the machine is eligible, or the group would start on the next node. Under emulation, its agent can need half
     * a minute to reconnect after the previous test.
     */
    private static Story story(String name) {
        machine.awaitReady();
        nodes.cluster.awaitAgents(4);
        return new Story(nodes.cluster, name, List.of(machine.name(), "n2", "n3"));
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
            assertThat(story.writes().turns()).containsExactly(before.uid(), story.writes().last().uid());
            machine.linkUp();
            story.until("the old pod's cgroup is removed", () -> !machine.hasCgroupOf(before.uid()));
        }
    }

    /**
     * The machine's clock stops during the pause, so two instances write until the agent learns of the failover or the
     * permit expires. {@link Story#close} asserts the documented limit on that time.
     */
    @Test
    void a_resumed_machine_stops_the_old_instance_within_the_hold_time() {
        try (var story = story("paused")) {
            var before = story.begins();
            story.awaitVotes();

            machine.pause();
            story.pardons(before);
            story.awaitActiveByVotes(2);
            machine.resume();

            story.until("the old pod's cgroup is removed", () -> !machine.hasCgroupOf(before.uid()));
            System.out.printf("The resumed instance wrote beside its successor for %d ms.%n",
                    story.writes().overlapOf(before.uid()).toMillis());
        }
    }
}
