package io.quorate.cli;

import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Checks that every agent answers on its UDP port, and has a usable watchdog if it is to have one. {@code helm test} runs this command in the network of a node. */
@Command(name = "check-agents", mixinStandardHelpOptions = true, description = {
        "Check that the agent of every node answers on its UDP port, and can use its watchdog if one is set. Run this on a node, as helm test does."})
final class CheckAgents extends Subcommand implements Callable<Integer> {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int MAX_NODES_SHOWN = 10;

    @Mixin
    private OperatorNamespace operator;

    @Override
    public Integer call() throws IOException {
        var agents = new TreeMap<String, InetSocketAddress>();
        var withWatchdog = new TreeMap<String, InetSocketAddress>();
        try (var client = parent.client()) {
            for (var pod : client.pods().inNamespace(operator.name()).withLabel("app.kubernetes.io/name", "quorate")
                    .withLabel("app.kubernetes.io/component", "agent").list().getItems()) {
                address(pod).ifPresent(address -> agents.put(pod.getSpec().getNodeName(), address));
                variable(pod, "QUORATE_WATCHES").flatMap(_ -> address(pod))
                        .ifPresent(address -> withWatchdog.put(pod.getSpec().getNodeName(), address));
            }
        }
        if (agents.isEmpty()) {
            throw new IllegalStateException("No agent is running in namespace " + operator.name()
                    + "; see why with kubectl describe daemonset quorate-agent -n " + operator.name());
        }
        var silent = AgentProber.unreachable(agents.values(), false, TIMEOUT);
        var failed = agents.entrySet().stream().filter(agent -> silent.contains(agent.getValue())).toList();
        if (!failed.isEmpty()) {
            throw new IllegalStateException(failed.size() + " of " + agents.size()
                    + " agents do not answer on their UDP port: "
                    + failed.stream().limit(MAX_NODES_SHOWN)
                            .map(a -> a.getKey() + " (" + a.getValue().getHostString() + ", port "
                                    + a.getValue().getPort() + ")")
                            .collect(Collectors.joining(", "))
                    + "; check that these agents are running, and allow the port between the nodes or change agent.port");
        }
        spec.commandLine().getOut().println("All " + agents.size() + " agents answer on their UDP port");
        if (!withWatchdog.isEmpty()) {
            checkWatchdogs(withWatchdog);
        }
        return 0;
    }

    private void checkWatchdogs(Map<String, InetSocketAddress> agents) throws IOException {
        var silent = AgentProber.unreachable(agents.values(), true, TIMEOUT);
        var failed = agents.keySet().stream().filter(node -> silent.contains(agents.get(node))).toList();
        if (!failed.isEmpty()) {
            throw new IllegalStateException(failed.size() + " of " + agents.size() + " nodes have no usable watchdog: "
                    + failed.stream().limit(MAX_NODES_SHOWN).collect(Collectors.joining(", "))
                    + "; groups with shared volumes need a fence there; see why with kubectl logs -n " + operator.name()
                    + " -l app.kubernetes.io/component=agent -c guard --prefix");
        }
        spec.commandLine().getOut().println("All " + agents.size() + " nodes have a usable watchdog");
    }

    /** Empty until the kubelet has accepted the pod. */
    private static Optional<InetSocketAddress> address(Pod agent) {
        if (variable(agent, "QUORATE_INTERFACE").isPresent()) {
            throw new IllegalStateException(
                    "The agents cannot be checked, because agent.interface is set and their addresses are therefore unknown");
        }
        return Optional.ofNullable(agent.getStatus().getHostIP()).flatMap(ip -> variable(agent, "QUORATE_PORT")
                .map(port -> new InetSocketAddress(InetAddress.ofLiteral(ip), Integer.parseInt(port))));
    }

    static Optional<String> variable(Pod agent, String name) {
        return agent.getSpec().getContainers().stream().flatMap(container -> container.getEnv().stream())
                .filter(variable -> variable.getName().equals(name)).findFirst().map(EnvVar::getValue);
    }
}
