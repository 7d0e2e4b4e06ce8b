/**
 * Flush or reset: a node whose lease has expired ends all writes to a pod's shared volumes, or its watchdog resets it.
 *
 * <p>In the agent, {@link io.quorate.agent.watchdog.WatchSupervisor} writes a watch for each such pod. The rest runs in the guard, where
 * {@link io.quorate.agent.watchdog.WatchdogGuard} starts it. {@code Watchdog.tla} models the rules.
 */
package io.quorate.agent.watchdog;
