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
 * Reports in a group's status that the API server rejects the group's finalizer. JOSDK adds the finalizer before it calls the reconciler,
 * so the reconciler never sees that failure; it is only visible through JOSDK's {@link Metrics} hook.
 */
public record FinalizerErrorReporter(Reporter reporter) implements Metrics {

    private static final Logger LOG = LoggerFactory.getLogger(FinalizerErrorReporter.class);

    @Override
    public void failedReconciliation(HasMetadata object, Exception failure, Map<String, Object> metadata) {
        if (object instanceof ResourceGroup group && !group.hasFinalizer(Names.RELEASE)) {
            KubernetesApi.told(failure).filter(FinalizerErrorReporter::isPersistent).ifPresent(e -> report(group, e));
        }
    }

    /** Whether the request was rejected, or failed with the 500 that an unreachable admission webhook causes. */
    private static boolean isPersistent(ApiException e) {
        return e.refused() || e.code() == HttpURLConnection.HTTP_INTERNAL_ERROR;
    }

    private void report(ResourceGroup group, ApiException rejection) {
        try {
            reporter.refused(group, "finalizer " + Names.RELEASE + ": " + rejection.getMessage());
        } catch (ApiException e) {
            // If this hook threw, JOSDK would not schedule the retry.
            LOG.warn("Cannot report the rejected finalizer in the status of ResourceGroup {}/{}; retrying: {}",
                    group.getMetadata().getNamespace(), group.getMetadata().getName(), e.getMessage());
        }
    }
}
