package io.quorate.cli.access;

import io.fabric8.kubernetes.api.model.coordination.v1.LeaseSpec;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.quorate.cli.model.OperatorView;
import java.net.HttpURLConnection;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.Objects;
import java.util.Optional;

/** The Lease by which the operator's replicas elect their leader. */
public record LeaderLease(String namespace, String name) {

    public static final String DEFAULT_NAMESPACE = "quorate-system";
    public static final String DEFAULT_NAME = "quorate";

    /** @throws KubernetesClientException if the API server does not answer */
    public OperatorView read(KubernetesClient client) {
        try {
            return Optional.ofNullable(client.leases().inNamespace(namespace).withName(name).get())
                    .map(lease -> Objects.requireNonNullElseGet(lease.getSpec(), LeaseSpec::new))
                    .map(spec -> OperatorView.of(namespace, spec.getHolderIdentity(),
                            Optional.ofNullable(spec.getRenewTime()).map(ZonedDateTime::toInstant), Instant.now()))
                    .orElseGet(() -> OperatorView.withoutLease(namespace, name));
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_FORBIDDEN) {
                return OperatorView.UNKNOWN;
            }
            throw e;
        }
    }
}
