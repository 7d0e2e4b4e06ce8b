package io.quorate.port;

import io.fabric8.kubernetes.api.model.admissionregistration.v1.MutatingWebhookConfiguration;
import io.fabric8.kubernetes.api.model.storage.CSIDriver;
import java.util.Optional;

/**
 * By what API servers find the gate's webhook, and what tells whether new pods wait for agents. Reads are consistent; every call may throw {@link ApiException}.
 */
public interface AdmissionApi {

    Optional<MutatingWebhookConfiguration> webhook(String name);

    /** Under the resourceVersion that the object carries. */
    void update(MutatingWebhookConfiguration webhook);

    Optional<CSIDriver> csiDriver(String name);

    void annotateCsiDriver(String name, String annotation, String value);
}
