package io.quorate.core;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.quorate.core.state.GroupState;
import java.lang.management.ManagementFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * What one plan allocates. Bytes, not time: they are the same on every machine but for what the compiler leaves out,
 * and the bounds are half as much again as is allocated before it does. {@code PlanBenchmark} measures both.
 */
class PlanCostTest {

    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private static final int PLANS = 200;
    private static final long BYTES_OF_A_GROUP = 22_000;
    private static final long BYTES_OF_AN_OWNER = 3_000;

    private static long bytes(GroupState state) {
        var before = THREADS.getCurrentThreadAllocatedBytes();
        Planner.plan(state);
        return THREADS.getCurrentThreadAllocatedBytes() - before;
    }

    @ParameterizedTest
    @EnumSource
    void a_plan_allocates_in_proportion_to_its_owners(Measured situation) {
        var state = situation.state();
        Planner.plan(state);
        assertThat(bytes(state)).isLessThan(BYTES_OF_A_GROUP + state.nodes().size() * BYTES_OF_AN_OWNER);
    }

    @Test
    void what_else_is_on_the_owners_costs_no_memory() {
        var alone = Measured.IDLE.state();
        var beside = Measured.IDLE_BESIDE_1000.state();
        var bytesAlone = 0L;
        var bytesBeside = 0L;
        // By turns: the compiler leaves out the same of both.
        for (int i = 0; i < PLANS; i++) {
            bytesAlone += bytes(alone);
            bytesBeside += bytes(beside);
        }
        assertThat(bytesBeside).isLessThan(3 * bytesAlone / 2);
    }
}
