package io.quorate.cli;

import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.quorate.observe.workload.GateCheck;
import io.quorate.port.client.KubernetesApi;
import io.quorate.version.Version;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Checks that the operator has a leader, that admission adds the scheduling gate, and that the API server reaches the drain webhook.
 * {@code helm test} runs this command.
 */
@Command(name = "check-install", mixinStandardHelpOptions = true, description = {
        "Check that Quorate works: the operator has a leader, new pods of groups get the scheduling gate, and the API server reaches the drain webhook."})
final class CheckInstall extends Subcommand implements Callable<Integer> {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    /** Two Lease durations: one for the leader to renew the Lease, and one for a standby to take it over. */
    private static final Duration RENEWAL_TIMEOUT = Duration.ofSeconds(15).multipliedBy(2);

    @Mixin
    private OperatorNamespace operator;

    @Option(names = "--lease", paramLabel = "NAME", defaultValue = "quorate", description = "The name of the operator's leader election Lease. Default: ${DEFAULT-VALUE}")
    private String lease;

    @Option(names = "--namespaces", split = ",", paramLabel = "NAME", defaultValue = "default", description = "Comma-separated namespaces in which to check the scheduling gate and the drain webhook, with dry runs that change nothing. Default: ${DEFAULT-VALUE}")
    private List<String> namespaces;

    @Override
    public Integer call() throws InterruptedException {
        try (var client = parent.client()) {
            var out = spec.commandLine().getOut();
            var leader = leader(client);
            out.println("Operator " + leader + " is the leader");
            var gates = new GateCheck(new KubernetesApi(client, operator.name()), System::nanoTime);
            for (var namespace : namespaces) {
                gates.missing(namespace, List.of()).ifPresent(why -> {
                    throw new IllegalStateException(why);
                });
                out.println("New pods of groups in namespace " + namespace + " get the scheduling gate");
            }
            var drains = new DrainVerifier(client, operator.name(),
                    leader.endsWith(Version.IN_LEASE_HOLDER + Version.NUMBER));
            var results = new LinkedHashSet<String>();
            for (var namespace : namespaces) {
                results.add(drains.verify(namespace));
            }
            results.forEach(parent.terminal()::println);
            return 0;
        }
    }

    /** Waits for a renewal of the Lease and returns its holder. Without a renewal, the holder could be a replica that has terminated. */
    private String leader(KubernetesClient client) throws InterruptedException {
        var first = read(client).orElseThrow(() -> noLeader("the Lease " + lease + " does not exist"));
        var start = System.nanoTime();
        while (System.nanoTime() - start < RENEWAL_TIMEOUT.toNanos()) {
            // Poll, because the chart's service account may get the Lease but not watch it.
            Thread.sleep(POLL_INTERVAL);
            var renewed = read(client).map(Lease::getSpec).filter(s -> s.getHolderIdentity() != null
                    && !s.getHolderIdentity().isEmpty() && !s.getRenewTime().equals(first.getSpec().getRenewTime()));
            if (renewed.isPresent()) {
                return renewed.get().getHolderIdentity();
            }
        }
        throw noLeader("the Lease " + lease + " has not been renewed for " + RENEWAL_TIMEOUT.toSeconds() + " s");
    }

    private Optional<Lease> read(KubernetesClient client) {
        return Optional.ofNullable(client.leases().inNamespace(operator.name()).withName(lease).get());
    }

    private IllegalStateException noLeader(String why) {
        return new IllegalStateException("No operator is the leader in namespace " + operator.name() + ": " + why
                + "; check that the operator is running with kubectl get pods -n " + operator.name());
    }
}
