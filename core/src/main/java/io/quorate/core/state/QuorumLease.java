package io.quorate.core.state;

import io.quorate.core.voting.VotingConfig;
import java.time.Duration;
import java.util.Optional;

/** The state of a group's quorum lease under the recorded voting config. Times are on the clock of {@link Agents#now}. */
public sealed interface QuorumLease {

    /** The group has no votes, or the reports show none of the other states. */
    record Unknown() implements QuorumLease {}

    /** The active node's agent reports a valid lease, and the voters have not contradicted it since. */
    record Held() implements QuorumLease {}

    /** Enough voters for a seal report a free vote. Until they have sealed the epoch, the holder can get the lease again. */
    record Free(VotingConfig config, Duration since) implements QuorumLease {}

    /**
     * Enough voters have sealed the epoch, so no node can get its lease again.
     *
     * @param freeSince empty if too few voters still report a free vote
     * @param byHolder whether the active node's agent has sealed too. That agent has therefore outlived its lease
     */
    record Sealed(VotingConfig config, Optional<Duration> freeSince, boolean byHolder) implements QuorumLease {}

    default boolean held() { return this instanceof Held; }

    default boolean sealedByHolder() { return this instanceof Sealed sealed && sealed.byHolder(); }

    default Optional<VotingConfig> sealedConfig() {
        return this instanceof Sealed sealed ? Optional.of(sealed.config()) : Optional.empty();
    }

    /** Returns the config if it is sealed, or can be sealed now. */
    default Optional<VotingConfig> sealableConfig() {
        return this instanceof Free free ? Optional.of(free.config()) : sealedConfig();
    }

    /** Returns the time since the last renewal, which was one lock before the votes became free; zero if it is unknown. */
    default Duration unrenewedFor(Duration now) {
        return switch (this) {
            case Free(var config, var since) -> now.minus(since).plus(config.timing().lock());
            case Sealed(var config, var since, var _) ->
                since.map(time -> new Free(config, time).unrenewedFor(now)).orElse(Duration.ZERO);
            case Unknown _,Held _ -> Duration.ZERO;
        };
    }
}
