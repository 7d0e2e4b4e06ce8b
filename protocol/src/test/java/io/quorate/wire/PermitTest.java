package io.quorate.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PermitTest {

    private static final Permit PERMIT = new Permit("3f0c", 7, "boot-1", Duration.ofMillis(12_345), false);

    @Test
    void permit_is_valid_until_it_expires() {
        assertThat(PERMIT.isValid("boot-1", Duration.ofMillis(12_344))).isTrue();
        assertThat(PERMIT.isValid("boot-1", Duration.ofMillis(12_345))).isFalse();
    }

    @Test
    void permit_is_invalid_after_a_reboot() {
        assertThat(PERMIT.isValid("boot-2", Duration.ZERO)).isFalse();
    }

    @Test
    void revoked_permit_is_invalid() {
        assertThat(PERMIT.asRevoked().isValid("boot-1", Duration.ZERO)).isFalse();
    }

    @Test
    void formatted_permit_is_parsed_unchanged() {
        assertThat(Permit.parse(PERMIT.format())).contains(PERMIT);
        assertThat(Permit.parse(PERMIT.asRevoked().format())).contains(PERMIT.asRevoked());
        var unlimited = new Permit("3f0c", 7, "boot-2", Permit.UNLIMITED, false);
        assertThat(Permit.parse(unlimited.format())).contains(unlimited);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "3f0c 7 boot-1 12345 ru", "3f0c 7 boot-1 12345 runs", "3f0c 7 boot-1 12345.5 runs\n",
            "3f0c 7 boot-1 -1 runs\n", "3f0c 7 boot-1 12345 runs\n3f0c 7 boot-1 99999 runs\n"})
    void incomplete_or_malformed_text_is_not_a_permit(String text) {
        assertThat(Permit.parse(text)).isEmpty();
    }
}
