package io.quorate.port;

import io.fabric8.kubernetes.api.model.admissionregistration.v1.MutatingWebhookConfiguration;
import io.fabric8.kubernetes.api.model.storage.CSIDriver;
import java.util.Optional;

/**
 * Access to the objects that configure pod admission: the gate's webhook configuration, and the CSIDriver whose annotation says
 * whether new pods get the agent volume. All reads are live. Every call may throw {@link ApiException}.
 */
public interface AdmissionApi {

    Optional<MutatingWebhookConfiguration> webhook(String name);

    /** Updates the configuration if it still has the given resourceVersion. */
    void update(MutatingWebhookConfiguration webhook);

    Optional<CSIDriver> csiDriver(String name);

    void annotateCsiDriver(String name, String annotation, String value);
}
