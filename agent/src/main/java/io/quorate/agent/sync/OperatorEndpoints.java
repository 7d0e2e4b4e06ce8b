package io.quorate.agent.sync;

import java.net.URI;
import java.util.List;
import java.util.Optional;

/**
 * Chooses the URL of the next long poll. It prefers the pod address of the replica that responded last, because the Service could route
 * the request to a standby replica or to one whose node has just failed.
 */
final class OperatorEndpoints {

    /** One in this many consecutive connection attempts uses the fallback URL. */
    private static final int FALLBACK_INTERVAL = 8;

    private final List<URI> serviceUrls;
    private URI service;
    private Optional<URI> leader = Optional.empty();
    /** Whether the last response came over a pod address, and not through the Service. */
    private boolean reachedDirectly;
    /** A pod address that has never worked from this node. That replica is contacted through the Service only. */
    private Optional<URI> unreachable = Optional.empty();

    /** @param serviceUrls the preferred URL of the Service, and optionally a fallback */
    OperatorEndpoints(List<URI> serviceUrls) {
        this.serviceUrls = List.copyOf(serviceUrls);
        service = serviceUrls.getFirst();
    }

    URI next() { return leader.orElse(service); }

    /** @param address the replica's own address, such as {@code 10.1.2.3:8443}; null if an older operator did not send it */
    void onResponse(String address) {
        reachedDirectly = leader.isPresent();
        leader = Optional.ofNullable(address)
                .map(a -> URI.create(service.getScheme() + "://" + a + service.getPath()))
                .filter(url -> !unreachable.equals(Optional.of(url)));
    }

    /**
     * Falls back to the Service after a failed request. Returns false if the failed request already used the Service.
     *
     * @param failures the number of failed requests since the last response of any kind, including this one
     */
    boolean failOver(int failures) {
        service = failures % FALLBACK_INTERVAL == 0 ? serviceUrls.getLast() : serviceUrls.getFirst();
        var usedPodAddress = leader.isPresent();
        if (usedPodAddress && !reachedDirectly) {
            unreachable = leader;
        }
        leader = Optional.empty();
        reachedDirectly = false;
        return usedPodAddress;
    }
}
