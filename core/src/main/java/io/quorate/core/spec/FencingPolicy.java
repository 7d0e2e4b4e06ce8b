package io.quorate.core.spec;

import io.quorate.core.record.Evidence;
import java.time.Duration;
import java.util.Set;

/**
 * What counts as proof that a former instance has stopped.
 *
 * @param accepts evidence accepted beyond what always counts
 * @param named whether the group lists it itself: then nothing else counts. The default includes votes where those are safe for its volumes
 * @param stopTimeout how long a stop may take beyond the pod's own grace period before the node is fenced
 */
public record FencingPolicy(Set<Evidence.Kind> accepts, boolean named, Duration stopTimeout) {
    public FencingPolicy {
        accepts = Set.copyOf(accepts);
    }
}
