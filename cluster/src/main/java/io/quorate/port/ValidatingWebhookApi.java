package io.quorate.port;

import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingWebhookConfiguration;
import java.util.Optional;

/** Access to the configuration of the webhook that guards drains. All reads are live. Every call may throw {@link ApiException}. */
public interface ValidatingWebhookApi {
    Optional<ValidatingWebhookConfiguration> validatingWebhook(String name);

    /** Updates the configuration if it still has the given resourceVersion. */
    void update(ValidatingWebhookConfiguration webhook);
}
