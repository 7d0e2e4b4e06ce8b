package io.quorate.config;

import io.quorate.core.voting.LeaseTiming;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * The settings of the operator's endpoint for agents.
 *
 * @param port the port that agents connect to; 0 selects any free port
 * @param host the host name that agents connect to, and that the server certificate is issued for
 * @param leaving whether the agents are being removed, so that new pods no longer get the agent's CSI volume
 * @param timing how long a node may keep running a group after it has lost contact with the group's other nodes, and the timeout of
 *     the nodes' watchdogs
 */
public record AgentSettings(int port, String host, boolean leaving, LeaseTiming timing) {

    private static final Duration MIN_HOLD = Duration.ofSeconds(3);
    private static final String WATCHDOG_TIMEOUT = "QUORATE_AGENT_WATCHDOG_TIMEOUT";
    private static final Duration MIN_WATCHDOG_TIMEOUT = Duration.ofSeconds(5);

    /**
     * Reads the environment variables {@code QUORATE_AGENT_*}. Returns empty if {@code QUORATE_AGENT_PORT} is unset, which disables agents.
     *
     * @throws IllegalArgumentException if a variable is invalid; the message names the variable, its value and the remedy
     */
    public static Optional<AgentSettings> from(Map<String, String> env, String namespace) {
        return Optional.ofNullable(env.get("QUORATE_AGENT_PORT"))
                .map(port -> new AgentSettings(Settings.port("QUORATE_AGENT_PORT", port),
                        env.getOrDefault("QUORATE_AGENT_HOST", "quorate-agents." + namespace + ".svc"),
                        env.getOrDefault("QUORATE_AGENT_LEAVING", "false").equals("true"),
                        timing(env)));
    }

    private static LeaseTiming timing(Map<String, String> env) {
        var timing = LeaseTiming.of(Settings.duration(env, "QUORATE_AGENT_HOLD",
                LeaseTiming.DEFAULT_HOLD.toSeconds() + "s", MIN_HOLD, "3s"));
        return env.containsKey(WATCHDOG_TIMEOUT)
                ? timing.withWatchdog(Settings.duration(env, WATCHDOG_TIMEOUT, "", MIN_WATCHDOG_TIMEOUT, "5s"))
                : timing;
    }
}
