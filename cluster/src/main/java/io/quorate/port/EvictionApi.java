package io.quorate.port;

/** Asks the API server for an eviction that evicts nothing, to see whether it calls the drain webhook. */
@FunctionalInterface
public interface EvictionApi {

    /** No pod can have a name with underscores, so the chart's permission for this name cannot evict one. */
    String CHECK_POD = "quorate_drain_check";
    /** The webhook denies the eviction of {@link #CHECK_POD} with this message. Other versions recognize it, so do not reword it. */
    String CHECK_ANSWER = "quorate_drain_check: the API server reaches the drain webhook";

    /** @throws ApiException if the eviction would be denied, or the pod does not exist */
    void evictDryRun(String namespace, String pod);
}
