package io.quorate.config;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * How the operator serves agents.
 *
 * @param port where they ask, 0 for any free one
 * @param host by which they call the operator
 * @param leaving whether new pods do not wait for agents any more
 * @param hold how long a node may run a group after it has lost the others
 */
public record AgentSettings(int port, String host, boolean leaving, Duration hold) {

    private static final Duration SHORTEST = Duration.ofSeconds(3);

    /**
     * From environment variables {@code QUORATE_AGENT_*}; empty if there are no agents.
     *
     * @throws IllegalArgumentException naming variable, value and remedy
     */
    public static Optional<AgentSettings> from(Map<String, String> env, String namespace) {
        return Optional.ofNullable(env.get("QUORATE_AGENT_PORT"))
                .map(port -> new AgentSettings(Settings.port("QUORATE_AGENT_PORT", port),
                        env.getOrDefault("QUORATE_AGENT_HOST", "quorate-agents." + namespace + ".svc"),
                        env.getOrDefault("QUORATE_AGENT_LEAVING", "false").equals("true"),
                        Settings.duration(env, "QUORATE_AGENT_HOLD", "8s", SHORTEST, "3s")));
    }
}
