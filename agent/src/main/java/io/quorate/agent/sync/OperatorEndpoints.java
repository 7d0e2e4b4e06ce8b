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
    /**
     * Whether the next poll stays on the connection through the Service, which has just found the leader. A new leader is busy with the
     * first handshakes of all agents.
     */
    private boolean reusesConnection;
    /** A pod address that has never worked from this node. That replica is contacted through the Service only. */
    private Optional<URI> unreachable = Optional.empty();

    /** @param serviceUrls the preferred URL of the Service, and optionally a fallback */
    OperatorEndpoints(List<URI> serviceUrls) {
        this.serviceUrls = List.copyOf(serviceUrls);
        service = serviceUrls.getFirst();
    }

    URI next() { return podAddress().orElse(service); }

    private Optional<URI> podAddress() { return leader.filter(_ -> !reusesConnection); }

    /** Notes that the next poll needs a new connection in any case. */
    void onConnectionClosed() {
        reusesConnection = false;
    }

    /** @param address the replica's own address, such as {@code 10.1.2.3:8443}; null if an older operator did not send it */
    void onResponse(String address) {
        reachedDirectly = podAddress().isPresent();
        reusesConnection = leader.isEmpty();
        leader = Optional.ofNullable(address)
                .map(a -> URI.create(service.getScheme() + "://" + a + service.getPath()))
                .filter(url -> !unreachable.equals(Optional.of(url)));
    }

    /**
     * Falls back to the Service after a failed request. Returns false if the failed request already used the Service.
     *
     * @param failures the number of failed requests since the last response of any kind, including this one
     * @param connected whether a replica accepted the connection, which it may close again while it is overloaded
     */
    boolean failOver(int failures, boolean connected) {
        service = failures % FALLBACK_INTERVAL == 0 ? serviceUrls.getLast() : serviceUrls.getFirst();
        var usedPodAddress = podAddress().isPresent();
        if (usedPodAddress && !reachedDirectly && !connected) {
            unreachable = leader;
        }
        leader = Optional.empty();
        reachedDirectly = false;
        return usedPodAddress;
    }
}
