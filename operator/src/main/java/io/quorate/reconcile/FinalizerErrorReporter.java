package io.quorate.reconcile;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.javaoperatorsdk.operator.api.monitoring.Metrics;
import io.quorate.api.v1alpha1.Names;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.port.ApiException;
import io.quorate.port.client.KubernetesApi;
import io.quorate.report.Reporter;
import java.net.HttpURLConnection;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells a group that the API server refuses its finalizer. The framework puts that on before it asks anybody to look after
 * the group, and tells of its failures in this way alone.
 */
public record FinalizerErrorReporter(Reporter reporter) implements Metrics {

    private static final Logger LOG = LoggerFactory.getLogger(FinalizerErrorReporter.class);

    @Override
    public void failedReconciliation(HasMetadata object, Exception failure, Map<String, Object> about) {
        if (object instanceof ResourceGroup group && !group.hasFinalizer(Names.RELEASE)) {
            KubernetesApi.told(failure).filter(FinalizerErrorReporter::lasting).ifPresent(e -> tell(group, e));
        }
    }

    /** Refused, or a webhook does not answer. */
    private static boolean lasting(ApiException e) {
        return e.refused() || e.code() == HttpURLConnection.HTTP_INTERNAL_ERROR;
    }

    private void tell(ResourceGroup group, ApiException refusal) {
        try {
            reporter.refused(group, "finalizer " + Names.RELEASE + ": " + refusal.getMessage());
        } catch (ApiException e) {
            // The framework would not try again.
            LOG.warn("{}: what keeps it from being looked after is not told: {}", group.getMetadata().getName(),
                    e.getMessage());
        }
    }
}
