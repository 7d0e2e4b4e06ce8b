package io.quorate.port;

import io.fabric8.kubernetes.api.model.Secret;
import java.util.Optional;

/** Access to the Secrets that the operator's replicas share. All reads are live. Every call may throw {@link ApiException}. */
public interface SecretApi {

    /** Returns a Secret from the operator's namespace. */
    Optional<Secret> secret(String name);

    /** Updates the Secret if it still has the given resourceVersion. */
    void update(Secret secret);
}
