package io.quorate.admission;

import io.fabric8.kubernetes.api.model.admissionregistration.v1.MutatingWebhookConfigurationBuilder;
import io.quorate.port.AdmissionApi;
import io.quorate.serving.CaBundleTarget;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * The mutating admission webhook that adds the scheduling gate to the pods of groups on clusters without
 * MutatingAdmissionPolicy. Every replica serves it, including standbys. While no replica does, the API server rejects
 * these pods.
 */
public final class GateWebhook {

    /** The name of the chart's MutatingWebhookConfiguration. */
    private static final String CONFIGURATION_NAME = "quorate-gate";
    /** If the {@code caBundle} is removed or overwritten, pods are rejected for up to this long. */
    private static final Duration CA_CHECK_INTERVAL = Duration.ofSeconds(10);

    private GateWebhook() {}

    /** @param addAgentVolume whether agents are running, so that new pods also get the agent's CSI volume */
    public static Webhook of(BooleanSupplier addAgentVolume, AdmissionApi api) {
        return new Webhook("/gate", request -> Review.read(request).respond(addAgentVolume.getAsBoolean()),
                () -> caBundle(api), CA_CHECK_INTERVAL);
    }

    static CaBundleTarget.CaBundle caBundle(AdmissionApi api) {
        var webhook = api.webhook(CONFIGURATION_NAME)
                .orElseThrow(() -> new IllegalStateException("MutatingWebhookConfiguration " + CONFIGURATION_NAME
                        + " is missing, so new pods of groups do not get the scheduling gate. Install the chart again"));
        return Webhook.caBundleOf(webhook.getWebhooks().getFirst().getClientConfig(),
                bundle -> api.update(new MutatingWebhookConfigurationBuilder(webhook).editFirstWebhook()
                        .editClientConfig().withCaBundle(bundle)
                        .endClientConfig().endWebhook().build()));
    }
}
