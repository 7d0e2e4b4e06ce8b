package io.quorate.serving;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.quorate.port.SecretApi;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;

/**
 * The Secret that holds the key material of all operator replicas. The chart creates it empty, and the replicas fill
 * it.
 */
public final class SharedSecret {

    static final String NAME = "quorate-webhook";
    private static final int BYTES = 32;

    private SharedSecret() {}

    /** @throws IllegalStateException if the Secret is missing */
    static Secret of(SecretApi api) {
        return api.secret(NAME)
                .orElseThrow(
                        () -> new IllegalStateException("Secret " + NAME
                                + " is missing, so the operator cannot store its CA and keys. Install the chart again"));
    }

    /**
     * Returns the random bytes that are stored under a key of the Secret, and generates them on first use. If two
     * replicas race, one of them fails with a conflict.
     *
     * @throws IllegalStateException if the Secret is missing
     */
    public static byte[] bytes(SecretApi api, String name) {
        var secret = of(api);
        var stored = Optional.ofNullable(secret.getData()).orElse(Map.of()).get(name);
        if (stored != null) {
            return Base64.getDecoder().decode(stored);
        }
        var generated = new byte[BYTES];
        new SecureRandom().nextBytes(generated);
        api.update(new SecretBuilder(secret).addToData(name, Base64.getEncoder().encodeToString(generated)).build());
        return generated;
    }
}
