package io.quorate.agent.sync;

import java.net.URI;
import java.util.Optional;

/**
 * Where to ask: the replica that answered last, by its own address. By its Service the next question could reach one that stands by,
 * or one whose node has died a moment ago.
 */
final class OperatorEndpoints {

    private final URI service;
    private Optional<URI> leader = Optional.empty();
    private boolean answers;
    /** One that can be reached by the Service only. */
    private Optional<URI> remote = Optional.empty();

    OperatorEndpoints(URI service) {
        this.service = service;
    }

    URI next() { return leader.orElse(service); }

    /** @param address where it listens itself, as in {@code 10.1.2.3:8443}; null if it is of an earlier version */
    void onResponse(String address) {
        answers = leader.isPresent();
        leader = Optional.ofNullable(address)
                .map(a -> URI.create(service.getScheme() + "://" + a + service.getPath()))
                .filter(a -> !remote.equals(Optional.of(a)));
    }

    /** Returns whether another way is left that was not tried just now. */
    boolean failOver() {
        var other = leader.isPresent();
        if (other && !answers) {
            remote = leader;
        }
        leader = Optional.empty();
        answers = false;
        return other;
    }
}
