package io.quorate.core.record;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MachineTest {

    private static final Machine CLAIMED = new Machine("node-1", "system", "disk", "", "boot-1");

    /** Who manages machines may say later whose machine a Node is; that is no other one. */
    @ParameterizedTest(name = "node {0}, system {1}, provider {2}: {3}")
    @CsvSource({"node-1, system, aws-7, true", "node-2, system, '', true", "node-2, system, aws-7, false",
            "node-1, other, '', false"})
    void a_machine_is_known_again(String node, String system, String provider, boolean same) {
        var now = new Machine(node, system, "disk", provider, "boot-2");

        assertThat(now.sameMachine(CLAIMED)).isEqualTo(same);
        assertThat(CLAIMED.sameMachine(now)).isEqualTo(same);
    }
}
