package io.quorate.serving;

import java.util.function.Consumer;

/**
 * The Kubernetes object from which the clients of a {@link TlsServer} read their CA bundle: the webhook configuration
 * for the API server, or a ConfigMap for the agents.
 */
public interface CaBundleTarget {

    /**
     * The state of the object when it was read.
     *
     * @param host the name or IP address that the clients connect to
     * @param pem the CA certificates that the clients trust; empty if there are none yet
     * @param update replaces the certificates. It fails with a conflict if the object has changed since it was read
     */
    record CaBundle(String host, String pem, Consumer<String> update) {}

    /** @throws IllegalStateException if the chart's object is missing */
    CaBundle read();
}
