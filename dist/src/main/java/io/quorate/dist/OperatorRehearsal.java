package io.quorate.dist;

import io.quorate.core.voting.LeaseTiming;
import java.io.IOException;
import java.net.ServerSocket;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Drives the training run for the operator's AOT cache: a group starts, is drained, and fails over by votes. An operator may run for months
 * before its first failover, which would otherwise wait for thousands of classes and lambdas to be loaded and linked. The operator runs in a
 * child process, so that the cache contains only its own classes.
 */
record OperatorRehearsal(Process operator, RehearsalCluster cluster, Instant deadline) {

    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final Duration TICK = Duration.ofMillis(150);
    private static final LeaseTiming TIMING = LeaseTiming.of(Duration.ofSeconds(3));
    private static final int EXIT_ON_SIGTERM = 143;

    /** @param operatorCommand the command line that starts the operator */
    public static void main(String[] operatorCommand) {
        var exitCode = 1;
        try {
            exitCode = rehearse(operatorCommand) == EXIT_ON_SIGTERM ? 0 : 1;
        } catch (IOException | InterruptedException | GeneralSecurityException | RuntimeException e) {
            Logger.getGlobal().log(Level.SEVERE, "The operator's training run has failed", e);
        } finally {
            // This also stops the API server, whose threads would keep the process alive.
            System.exit(exitCode);
        }
    }

    /** Returns the operator's exit code. */
    private static int rehearse(String[] operatorCommand)
            throws IOException, InterruptedException, GeneralSecurityException {
        var server = RehearsalApiServer.start();
        try (var client = server.createClient()) {
            var cluster = new RehearsalCluster(client);
            var agentPort = freePort();
            var command = new ProcessBuilder(operatorCommand).inheritIO();
            // Nothing of the build's environment may lead the operator to a real cluster or a proxy. File names depend on the locale.
            command.environment().keySet().retainAll(Set.of("LANG", "LC_ALL", "LC_CTYPE", "LD_LIBRARY_PATH"));
            command.environment().putAll(Map.of("KUBERNETES_MASTER", "https://127.0.0.1:" + server.getPort(),
                    "KUBERNETES_TRUST_CERTIFICATES", "true", "KUBERNETES_AUTH_TRYKUBECONFIG", "false",
                    "KUBERNETES_AUTH_TRYSERVICEACCOUNT", "false", "QUORATE_HTTP_PORT", "0", "QUORATE_AGENT_HOST",
                    "127.0.0.1",
                    "QUORATE_AGENT_HOLD", TIMING.hold().toSeconds() + "s", "QUORATE_AGENT_PORT",
                    Integer.toString(agentPort)));
            var operator = command.start();
            try {
                new OperatorRehearsal(operator, cluster, Instant.now().plus(TIMEOUT)).play(agentPort);
            } finally {
                // The JVM writes the cache while it exits.
                operator.destroy();
                if (!operator.waitFor(TIMEOUT)) {
                    operator.destroyForcibly();
                }
            }
            return operator.waitFor();
        }
    }

    private void play(int agentPort) throws IOException, InterruptedException, GeneralSecurityException {
        while (cluster.caBundle().isEmpty()) {
            awaitTick("published its CA");
        }
        try (var agents = new RehearsalAgents(agentPort, cluster.caBundle().orElseThrow())) {
            // The group would pass over a node whose agent has not synced yet.
            while (!agents.areAllServed(RehearsalCluster.NODES)) {
                awaitTick("served all agents");
                agents.sync(RehearsalCluster.NODES);
            }
            runUntilReadyOn("n1", RehearsalCluster.NODES, agents);
            cluster.drain("n1");
            runUntilReadyOn("n2", RehearsalCluster.NODES, agents);
            var survivors = List.of("n1", "n3");
            // The votes become free only after the node's last heartbeat, or the operator would wait for its kubelet.
            for (var lockEnd = Instant.now().plus(TIMING.lock()); Instant.now().isBefore(lockEnd);) {
                awaitTick("kept running");
                cluster.advance(survivors);
            }
            runUntilReadyOn("n3", survivors, agents);
        }
    }

    private void runUntilReadyOn(String node, List<String> running, RehearsalAgents agents)
            throws InterruptedException {
        while (!cluster.readyOn().equals(Optional.of(node))) {
            awaitTick("started the group on " + node);
            agents.sync(running);
            cluster.advance(running);
        }
    }

    private void awaitTick(String expected) throws InterruptedException {
        if (operator.waitFor(TICK) || Instant.now().isAfter(deadline)) {
            throw new IllegalStateException(
                    "The operator has not " + expected + " in the training run; see its log above");
        }
    }

    private static int freePort() throws IOException {
        try (var socket = new ServerSocket(0)) {
            return socket.getLocalPort();
        }
    }
}
