package io.quorate.agent.sync;

import java.net.URI;
import java.util.Optional;

/**
 * Chooses the URL of the next long poll. It prefers the pod address of the replica that responded last, because the Service could route
 * the request to a standby replica or to one whose node has just failed.
 */
final class OperatorEndpoints {

    private final URI service;
    private Optional<URI> leader = Optional.empty();
    /** Whether the last response came over a pod address, and not through the Service. */
    private boolean reachedDirectly;
    /** A pod address that has never worked from this node. That replica is contacted through the Service only. */
    private Optional<URI> unreachable = Optional.empty();

    OperatorEndpoints(URI service) {
        this.service = service;
    }

    URI next() { return leader.orElse(service); }

    /** @param address the replica's own address, such as {@code 10.1.2.3:8443}; null if an older operator did not send it */
    void onResponse(String address) {
        reachedDirectly = leader.isPresent();
        leader = Optional.ofNullable(address)
                .map(a -> URI.create(service.getScheme() + "://" + a + service.getPath()))
                .filter(url -> !unreachable.equals(Optional.of(url)));
    }

    /** Falls back to the Service after a failed request. Returns false if the failed request already used the Service. */
    boolean failOver() {
        var usedPodAddress = leader.isPresent();
        if (usedPodAddress && !reachedDirectly) {
            unreachable = leader;
        }
        leader = Optional.empty();
        reachedDirectly = false;
        return usedPodAddress;
    }
}
