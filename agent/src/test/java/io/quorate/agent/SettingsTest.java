package io.quorate.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SettingsTest {

    private static final Map<String, String> REQUIRED = Map.of("QUORATE_NODE", "w1", "QUORATE_ADDRESS", "10.0.0.1");

    @Test
    void only_the_node_and_its_address_are_required() {
        var settings = Settings.from(REQUIRED);

        assertThat(settings.node()).isEqualTo("w1");
        assertThat(settings.address().getPort()).isEqualTo(7412);
        assertThat(settings.stateDirectory()).isEqualTo(Path.of("/var/lib/quorate"));
        assertThat(settings.shutdownTimeout()).isEqualTo(Duration.ofSeconds(30));
    }

    @ParameterizedTest
    @CsvSource({"QUORATE_NODE,'',spec.nodeName", "QUORATE_ADDRESS,'',status.hostIP",
            "QUORATE_ADDRESS,w1.example.org,status.hostIP", "QUORATE_PORT,65536,65535", "QUORATE_PORT,-1,65535",
            "QUORATE_PATIENCE,20s,86400", "QUORATE_FOLDER,quorate,/var/lib/quorate",
            "QUORATE_INTERFACE,missing0,agent.interface"})
    void an_invalid_variable_is_reported_with_its_value_and_the_remedy(String name, String value, String remedy) {
        var env = new HashMap<>(REQUIRED);
        env.put(name, value);

        assertThatThrownBy(() -> Settings.from(env)).hasMessageContainingAll(name + "=" + value, remedy);
    }

    @Test
    void an_interface_replaces_the_node_address() throws SocketException {
        var env = new HashMap<>(REQUIRED);
        var loopback = InetAddress.ofLiteral("127.0.0.1");
        env.put("QUORATE_INTERFACE", NetworkInterface.getByInetAddress(loopback).getName());

        assertThat(Settings.from(env).address().getAddress()).isEqualTo(loopback);
    }

    @ParameterizedTest
    @CsvSource({"10.96.0.7,https://10.96.0.7/agents", "fd00::7,https://[fd00::7]/agents"})
    void the_cluster_ip_of_the_service_is_preferred_to_its_name(String clusterIp, URI expected) {
        var named = URI.create("https://quorate-agents.quorate-system.svc/agents");
        var env = new HashMap<>(REQUIRED);
        env.putAll(Map.of("QUORATE_OPERATOR", named.toString(), "QUORATE_AGENTS_SERVICE_HOST", clusterIp));

        assertThat(Settings.from(env).operator()).containsExactly(expected, named);
    }
}
