package io.quorate.cli;

import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.quorate.observe.workload.GateCheck;
import io.quorate.port.client.KubernetesApi;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** Whether groups would be looked after; the chart's test asks. */
@Command(name = "check-install", mixinStandardHelpOptions = true, description = {
        "Say whether Quorate works: an operator leads, and new pods of groups are put behind the gate."})
final class CheckInstall implements Callable<Integer> {

    private static final Duration LOOKS = Duration.ofSeconds(1);
    /** So long an operator leads without a word: once for it to renew its Lease, and once for another to take it over. */
    private static final Duration PATIENCE = Duration.ofSeconds(15).multipliedBy(2);

    @Spec
    private CommandSpec spec;

    @ParentCommand
    private CommandLine line;

    @Option(names = "--operator-namespace", paramLabel = "NAME", defaultValue = "quorate-system", description = "Where Quorate is installed. Default: ${DEFAULT-VALUE}")
    private String installed;

    @Option(names = "--lease", paramLabel = "NAME", defaultValue = "quorate", description = "Lease by which the operators elect their leader. Default: ${DEFAULT-VALUE}")
    private String lease;

    @Option(names = "--namespaces", split = ",", paramLabel = "NAME", defaultValue = "default", description = "Where the gate is looked for, separated by commas; no pod is made. Default: ${DEFAULT-VALUE}")
    private List<String> namespaces;

    @Override
    public Integer call() throws InterruptedException {
        try (var client = line.client()) {
            var out = spec.commandLine().getOut();
            out.println("operator " + leader(client) + " leads");
            var gates = new GateCheck(new KubernetesApi(client, installed), System::nanoTime);
            for (var namespace : namespaces) {
                gates.missing(namespace).ifPresent(why -> {
                    throw new IllegalStateException(why);
                });
                out.println("new pods of groups in namespace " + namespace + " are put behind the gate");
            }
            return 0;
        }
    }

    /** Whoever is seen to renew the Lease; what is written in it may be left from one that has ended. */
    private String leader(KubernetesClient client) throws InterruptedException {
        var first = read(client).orElseThrow(() -> nobody("there is no Lease " + lease));
        var begun = System.nanoTime();
        while (System.nanoTime() - begun < PATIENCE.toNanos()) {
            // The chart's account may read the Lease, not watch it; nothing else waits for this thread.
            Thread.sleep(LOOKS);
            var now = read(client).map(Lease::getSpec).filter(s -> s.getHolderIdentity() != null
                    && !s.getHolderIdentity().isEmpty() && !s.getRenewTime().equals(first.getSpec().getRenewTime()));
            if (now.isPresent()) {
                return now.get().getHolderIdentity();
            }
        }
        throw nobody("nobody has renewed the Lease " + lease + " for " + PATIENCE.toSeconds() + " s");
    }

    private Optional<Lease> read(KubernetesClient client) {
        return Optional.ofNullable(client.leases().inNamespace(installed).withName(lease).get());
    }

    private IllegalStateException nobody(String why) {
        return new IllegalStateException("no operator leads in namespace " + installed + ": " + why
                + "; kubectl get pods -n " + installed + " tells whether one runs");
    }
}
