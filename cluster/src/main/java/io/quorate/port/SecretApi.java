package io.quorate.port;

import io.fabric8.kubernetes.api.model.Secret;
import java.util.Optional;

/** What the replicas alone may know. Reads are consistent; every call may throw {@link ApiException}. */
public interface SecretApi {

    /** One of the operator's own namespace. */
    Optional<Secret> secret(String name);

    /** Under the resourceVersion that the object carries. */
    void update(Secret secret);
}
