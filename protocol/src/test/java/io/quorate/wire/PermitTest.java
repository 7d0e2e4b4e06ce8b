package io.quorate.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PermitTest {

    private static final Permit PERMIT = new Permit("3f0c", 7, "boot-1", Duration.ofMillis(12_345), false);

    @Test
    void a_pod_may_run_until_its_time_is_over() {
        assertThat(PERMIT.isValid("boot-1", Duration.ofMillis(12_344))).isTrue();
        assertThat(PERMIT.isValid("boot-1", Duration.ofMillis(12_345))).isFalse();
    }

    @Test
    void what_was_permitted_before_the_machine_was_switched_off_is_permitted_no_more() {
        assertThat(PERMIT.isValid("boot-2", Duration.ZERO)).isFalse();
    }

    @Test
    void what_is_over_never_runs_again() {
        assertThat(PERMIT.asRevoked().isValid("boot-1", Duration.ZERO)).isFalse();
    }

    @Test
    void guard_reads_what_the_agent_wrote() {
        assertThat(Permit.parse(PERMIT.format())).contains(PERMIT);
        assertThat(Permit.parse(PERMIT.asRevoked().format())).contains(PERMIT.asRevoked());
        var always = new Permit("3f0c", 7, "boot-2", Permit.UNLIMITED, false);
        assertThat(Permit.parse(always.format())).contains(always);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "3f0c 7 boot-1 12345 ru", "3f0c 7 boot-1 12345 runs", "3f0c 7 boot-1 12345.5 runs\n",
            "3f0c 7 boot-1 -1 runs\n", "3f0c 7 boot-1 12345 runs\n3f0c 7 boot-1 99999 runs\n"})
    void half_a_line_permits_nothing(String text) {
        assertThat(Permit.parse(text)).isEmpty();
    }
}
