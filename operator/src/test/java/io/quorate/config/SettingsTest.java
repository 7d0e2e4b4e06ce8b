package io.quorate.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.observe.workload.SharedVolumes;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SettingsTest {

    @Test
    void without_variables_the_settings_are_those_of_the_chart() {
        assertThat(Settings.from(Map.of())).isEqualTo(new Settings("quorate-system", Set.of(), Optional.of("quorate"),
                Duration.ofSeconds(20), Duration.ofMinutes(1), 30, Set.of("kubelet", "k3s", "kubelite"),
                SharedVolumes.DEFAULT, false));
        assertThat(Settings.port(Map.of())).isEqualTo(8080);
        assertThat(Settings.webhookPort(Map.of())).isEmpty();
    }

    @Test
    void the_exclusive_drivers_replace_the_default_and_may_be_none() {
        assertThat(Settings.from(Map.of("QUORATE_EXCLUSIVE_DRIVERS", "a.example.com, b")).sharedVolumes()
                .exclusiveDrivers())
                .containsExactlyInAnyOrder("a.example.com", "b");
        assertThat(Settings.from(Map.of("QUORATE_EXCLUSIVE_DRIVERS", "")).sharedVolumes().exclusiveDrivers()).isEmpty();
    }

    @Test
    void every_variable_is_read() {
        assertThat(Settings.from(Map.of("QUORATE_NAMESPACE", "ops", "QUORATE_WATCH_NAMESPACES", " shop, web,",
                "QUORATE_LEASE_NAME", "", "QUORATE_NODE_DOWN_AFTER", "1m30s", "QUORATE_KUBELET_MANAGERS",
                "kubelet,kwok", "QUORATE_MASS_SILENCE_DELAY", "0s", "QUORATE_FENCE_SHARE", "100")))
                .isEqualTo(new Settings("ops", Set.of("shop", "web"), Optional.empty(), Duration.ofSeconds(90),
                        Duration.ZERO, 100, Set.of("kubelet", "kwok"), SharedVolumes.DEFAULT, false));
    }

    @ParameterizedTest
    @CsvSource({"12s, PT12S", "1h, PT1H", "60m, PT1H"})
    void bounds_belong_to_the_range(String value, Duration expected) {
        assertThat(Settings.from(Map.of("QUORATE_NODE_DOWN_AFTER", value)).nodeDownAfter()).isEqualTo(expected);
    }

    @ParameterizedTest(name = "{0}={1}")
    @CsvSource(delimiter = '|', textBlock = """
            QUORATE_NODE_DOWN_AFTER  | soon       | is not a duration; use a value such as 20s or 1m30s
            QUORATE_NODE_DOWN_AFTER  | ''         | is not a duration; use a value such as 20s or 1m30s
            QUORATE_NODE_DOWN_AFTER  | 20         | is not a duration; use a value such as 20s or 1m30s
            QUORATE_NODE_DOWN_AFTER  | -20s       | is not a duration; use a value such as 20s or 1m30s
            QUORATE_NODE_DOWN_AFTER  | 0s         | is out of range; use a duration from 12s to 1h
            QUORATE_NODE_DOWN_AFTER  | 11.999s    | is out of range; use a duration from 12s to 1h
            QUORATE_NODE_DOWN_AFTER  | 1h1ms      | is out of range; use a duration from 12s to 1h
            QUORATE_NODE_DOWN_AFTER  | 99999999999999999999h | is not a duration; use a value such as 20s or 1m30s
            QUORATE_MASS_SILENCE_DELAY | 61m      | is out of range; use a duration from 0s to 1h
            QUORATE_FENCE_SHARE      | 0          | is not a percentage; use a number from 1 to 100, where 100 disables the limit
            QUORATE_FENCE_SHARE      | 101        | is not a percentage; use a number from 1 to 100, where 100 disables the limit
            QUORATE_FENCE_SHARE      | 30%        | is not a percentage; use a number from 1 to 100, where 100 disables the limit
            QUORATE_NAMESPACE        | ''         | is not a valid namespace name; use a name such as quorate-system
            QUORATE_NAMESPACE        | Ops        | is not a valid namespace name; use a name such as quorate-system
            QUORATE_NAMESPACE        | a/b        | is not a valid namespace name; use a name such as quorate-system
            QUORATE_WATCH_NAMESPACES | shop;web   | is not a list of namespace names; use a list such as shop,web
            QUORATE_WATCH_NAMESPACES | shop,Web   | is not a list of namespace names; use a list such as shop,web
            QUORATE_LEASE_NAME       | my lease   | is not a valid Lease name; use a name such as quorate, or an empty value to disable leader election
            QUORATE_EXCLUSIVE_DRIVERS | *.com     | is not a list of CSI driver names; use a list such as ebs.csi.aws.com,disk.csi.azure.com
            QUORATE_KUBELET_MANAGERS | ''         | lists no field manager; use a name such as kubelet
            QUORATE_KUBELET_MANAGERS | ,          | lists no field manager; use a name such as kubelet
            """)
    void a_bad_value_is_refused_with_its_variable_and_the_remedy(String variable, String value, String told) {
        assertThatThrownBy(() -> Settings.from(Map.of(variable, value))).isInstanceOf(IllegalArgumentException.class)
                .hasMessage(variable + "=" + value + " " + told);
    }

    @ParameterizedTest
    @CsvSource({"''", "-1", "65536", "999999", "http", "80.0", "٨٠"})
    void a_bad_port_is_refused(String value) {
        assertThatThrownBy(() -> Settings.port(Map.of("QUORATE_HTTP_PORT", value)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("QUORATE_HTTP_PORT=" + value + " is not a port; use a number from 0 to 65535");
        assertThatThrownBy(() -> Settings.webhookPort(Map.of("QUORATE_WEBHOOK_PORT", value)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("QUORATE_WEBHOOK_PORT=" + value + " is not a port; use a number from 0 to 65535");
    }
}
