package io.quorate.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.model.Tlc.Outcome;
import io.quorate.sampling.Shard;
import io.quorate.sampling.Tags;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The protocol, searched by a model checker: {@code src/test/tla/Quorate.tla}. Every state within the bounds is
 * visited. The checks of other shards are skipped. {@code -Pfull} uses wider bounds, and searches breadth-first up to
 * {@code -Dstates} states.
 */
@Tag(Tags.SHARDED)
class ModelTest {

    private static final boolean FULL = Boolean.getBoolean("quorate.full");
    private static final int STATES = Integer.getInteger("states", 2_000_000);
    /** The display names of all tests. */
    private static final List<String> CHECKS = Stream.concat(Stream.of(ModelTest.class.getDeclaredMethods())
            .filter(m -> m.isAnnotationPresent(Test.class)).map(m -> m.getName() + "()").sorted(),
            Stream.of(Mutant.values()).map(Mutant::name)).toList();
    private static final List<String> SELECTED = Shard.select("checks of Quorate.tla", CHECKS);

    @TempDir
    Path dir;

    private String test;

    @BeforeEach
    void named(TestInfo info) {
        test = info.getDisplayName();
        assertThat(CHECKS).as("the checks that are assigned to shards").contains(test);
        assumeTrue(SELECTED.contains(test), "this check belongs to another shard");
    }

    /** Two operators, each with readings of different age; crashes, boots, cuts, deletions, late starts. */
    @Test
    void invariants_hold_for_two_groups_that_share_nodes() {
        var outcome = held(wider(Model.twoGroups(1, 1), Model.twoGroups(2, 2)));
        assertThat(outcome.states()).isGreaterThan(FULL ? STATES : 1_000_000);
    }

    @Test
    void invariants_hold_for_two_groups_whatever_is_late_and_in_whatever_order() {
        held(wider(Model.twoGroups().with("MaxFaults", "0"), Model.twoGroups()));
    }

    @Test
    void invariants_hold_for_two_groups_that_start_at_the_same_time() {
        var model = Model.twoGroups().fresh().with("MaxPods", "1");
        held(wider(model.with("MaxFaults", "0"), model));
    }

    @Test
    void invariants_hold_for_one_group() {
        held(wider(Model.oneGroup(), Model.oneGroup().with("MaxFaults", "2")));
    }

    /** Of what was read first, two objects may have changed meanwhile; under {@code -Pfull} three, and nodes may boot. */
    @Test
    void invariants_hold_whatever_happens_between_reading_the_pods_and_reading_the_nodes() {
        var model = Model.oneGroup().with("Old", "{\"group\"}").with("MaxOld", "2");
        held(wider(model.with("MaxBoot", "2"), model.with("MaxOld", "3")));
    }

    @Test
    void invariants_hold_when_people_declare_nodes_off() {
        held(Model.oneGroup().with("Taints", "TRUE").with("PostsFirst", "TRUE"));
    }

    /** A limit, not a rule: somebody's word for one boot is taken while the next one is not heard of yet. */
    @Test
    void node_declared_off_must_be_heard_of_before_it_starts_pods() {
        assertThat(lost(Model.oneGroup().with("Taints", "TRUE").checking("AtMostOne"))).isEqualTo("AtMostOne");
    }

    @Test
    void group_can_become_active() {
        assertThat(lost(Model.oneGroup().fresh().checking("NeverActive"))).isEqualTo("NeverActive");
    }

    @Test
    void group_can_move_to_another_node() {
        assertThat(lost(Model.oneGroup().checking("NeverMoved"))).isEqualTo("NeverMoved");
    }

    @Test
    void group_can_fail_over_from_a_fenced_node() {
        assertThat(lost(Model.oneGroup().checking("NeverFailedOver"))).isEqualTo("NeverFailedOver");
    }

    @ParameterizedTest(name = "{0}")
    @EnumSource
    void rule_is_needed(Mutant mutant) {
        assertThat(lost(mutant.model)).isEqualTo(mutant.lost);
    }

    private static Model wider(Model build, Model full) {
        return FULL ? full.with("MaxStates", String.valueOf(STATES + 1)) : build;
    }

    private Outcome held(Model model) {
        var outcome = run(model, false);
        assertThat(outcome.violated()).as(outcome.trace()).isEmpty();
        assertThat(outcome.complete()).isTrue();
        return outcome;
    }

    private String lost(Model model) {
        return run(model, true).violated().orElse("nothing: every state within the bounds was visited");
    }

    private Outcome run(Model model, boolean brief) {
        return Tlc.run(test, model, brief, dir);
    }
}
