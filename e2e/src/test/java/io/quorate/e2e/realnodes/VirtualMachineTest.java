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
import io.quorate.e2e.realnode.Writes;
import io.quorate.sampling.Area;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** An agent on a machine as most users have it, with control groups of version 2; its clock is an hour ahead, and runs 1 % slow. */
@Isolated
@OnRealNodes
@Sampled(affectedBy = {Area.FREEZER, Area.VIRTUAL_MACHINE}, limit = 1)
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
        machine.awaitReady();
        nodes.cluster.awaitAgents(4);
    }

    private static VirtualMachine kernel() {
        try {
            return VirtualMachine.ready();
        } catch (Unmet e) {
            System.out.println("SKIPPED: VirtualMachineTest: " + e.getMessage());
            return abort(e.getMessage());
        }
    }

    @AfterAll
    static void end() {
        if (nodes != null) {
            nodes.close();
        }
    }

    private static Story story(String name) {
        return new Story(nodes.cluster, name, List.of(machine.name(), "n2", "n3"));
    }

    @Test
    void a_group_is_halted_where_its_machine_loses_the_others_and_goes_on_when_they_are_back() {
        try (var story = story("halted")) {
            var before = story.beginsByVotes();

            machine.linkDown();
            story.awaitSilence();
            machine.linkUp();

            story.goesOn();
            assertThat(story.writes().last().uid()).isEqualTo(before.uid());
        }
    }

    @Test
    void a_group_leaves_a_machine_that_is_cut_off() {
        try (var story = story("left")) {
            var before = story.begins();
            story.awaitVotes();

            machine.linkDown();

            story.awaitActiveByVotes(2);
            assertThat(story.writes().turns()).containsExactly(before.uid(), story.writes().last().uid());
            machine.linkUp();
            story.until("nothing is left of it", () -> !machine.keeps(before.uid()));
        }
    }

    /** It can't know how long it stood still: until the others tell it, two instances write. */
    @Test
    void a_machine_that_was_paused_halts_what_runs_elsewhere_by_now() {
        try (var story = story("paused")) {
            var before = story.begins();
            story.awaitVotes();

            machine.pause();
            story.pardons(before);
            story.awaitActiveByVotes(2);
            var written = lines(story, before);
            machine.resume();

            story.until("nothing is left of it", () -> !machine.keeps(before.uid()));
            System.out.printf("after a pause an instance wrote %d lines beside its successor, ten a second%n",
                    lines(story, before) - written);
        }
    }

    private static long lines(Story story, Writes.Line one) {
        return story.writes().lines().stream().filter(line -> line.uid().equals(one.uid())).count();
    }
}
