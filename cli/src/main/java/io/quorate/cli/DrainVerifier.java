package io.quorate.cli;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.quorate.api.v1alpha1.Names;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.core.reason.Reason;
import io.quorate.core.report.Report;
import io.quorate.observe.DrainCheck;
import io.quorate.port.client.KubernetesApi;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/** The part of {@code check-install} that verifies the drain webhook, as far as the user's permissions allow. */
final class DrainVerifier {

    /** Just after an installation, the API servers may not have loaded the CA bundle yet. */
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);

    private final KubernetesClient client;
    private final DrainCheck check;
    /** Whether the installation is meant to have the webhook; empty if the user may not find that out. */
    private final Optional<Boolean> enabled;
    private final boolean sameVersion;

    /** @param sameVersion whether the operator has this version. An older one does not answer the check */
    DrainVerifier(KubernetesClient client, String operatorNamespace, boolean sameVersion) {
        this.client = client;
        this.sameVersion = sameVersion;
        check = new DrainCheck(new KubernetesApi(client, operatorNamespace));
        enabled = ifPermitted(() -> isServed(client, operatorNamespace))
                .or(() -> ifPermitted(() -> Optional.of(client.admissionRegistration().v1()
                        .validatingWebhookConfigurations().withName("quorate-drain").get() != null)));
    }

    /** Goes by the operator's pods, so that a deleted webhook configuration is an error. Empty for an operator outside the cluster. */
    private static Optional<Boolean> isServed(KubernetesClient client, String namespace) {
        return client.pods().inNamespace(namespace).withLabel("app.kubernetes.io/name", "quorate")
                .withLabel("app.kubernetes.io/component", "operator").list().getItems().stream()
                .filter(pod -> !pod.isMarkedForDeletion())
                .map(pod -> CheckAgents.variable(pod, "QUORATE_WEBHOOKS").orElse("").contains("drain"))
                .reduce(Boolean::logicalOr);
    }

    /**
     * Returns one line that says whether drains are protected in a namespace.
     *
     * @throws IllegalStateException if the webhook is enabled and the API server does not reach it
     */
    String verify(String namespace) throws InterruptedException {
        if (!enabled.orElse(true)) {
            return DrainCheck.DISABLED.message();
        }
        var found = runCheck(namespace);
        if (found.answer() == Report.Answer.TRUE) {
            return "The API server reaches the drain webhook for namespace " + namespace;
        }
        if (found.answer() == Report.Answer.FALSE && isFailureConclusive()) {
            throw new IllegalStateException(found.message());
        }
        return reported(namespace).orElse(found.answer() == Report.Answer.UNKNOWN
                ? found.message()
                : "Drains may not be protected, because the drain webhook did not answer. " + (sameVersion
                        ? "You may not read whether it is enabled."
                        : "Verify it with the plugin of the operator's version."));
    }

    private boolean isFailureConclusive() { return enabled.isPresent() && sameVersion; }

    private Report.Condition runCheck(String namespace) throws InterruptedException {
        var start = System.nanoTime();
        var found = check.run(namespace);
        while (found.answer() == Report.Answer.FALSE && isFailureConclusive()
                && System.nanoTime() - start < TIMEOUT.toNanos()) {
            Thread.sleep(RETRY_INTERVAL);
            found = check.run(namespace);
        }
        return found;
    }

    /** Returns the result of the operator's own check, if a group of the namespace shows it. */
    private Optional<String> reported(String namespace) {
        var condition = ifPermitted(() -> client.resources(ResourceGroup.class).inNamespace(namespace).list().getItems()
                .stream().flatMap(group -> group.condition(Names.DRAIN_PROTECTED).stream()).findFirst());
        condition.filter(c -> Reason.DrainWebhookUnreachable.matches(c.getReason())).ifPresent(c -> {
            throw new IllegalStateException(c.getMessage());
        });
        return condition.map(Condition::getMessage).map(message -> "The operator reports: " + message);
    }

    private static <T> Optional<T> ifPermitted(Supplier<Optional<T>> read) {
        try {
            return read.get();
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_FORBIDDEN) {
                return Optional.empty();
            }
            throw e;
        }
    }
}
