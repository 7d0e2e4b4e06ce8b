package io.quorate.agent.vote;

import io.quorate.core.voting.Member;
import io.quorate.wire.Assignment;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Chooses the HMAC keys for a peer. Normally that is only the key of the pair. The group's key, with which any member can sign as any
 * other, is added while the peer may lack the pair key: during an upgrade from 0.1.0, and after a rollback to it.
 */
final class VoteKeys implements VotePacketCodec.Keys {

    /** Bridges the time until the operator, which is being rolled back too, reports the peer's version. */
    private static final Duration ROLLBACK_WINDOW = Duration.ofMinutes(10);

    private record Peer(String groupUid, Member member) {}

    private final Member self;
    private final Function<String, Optional<Assignment>> assignments;
    private final Supplier<Duration> uptime;
    private final Map<Peer, Duration> rolledBackUntil = new ConcurrentHashMap<>();

    /** @param assignments returns this node's assignment for a group UID */
    VoteKeys(Member self, Function<String, Optional<Assignment>> assignments, Supplier<Duration> uptime) {
        this.self = self;
        this.assignments = assignments;
        this.uptime = uptime;
    }

    @Override
    public List<byte[]> of(String groupUid, Member peer) {
        // A node's messages to itself do not use the network, so a packet in its name is forged.
        return assignments.apply(groupUid).filter(a -> a.peers().containsKey(peer) && !peer.equals(self))
                .map(a -> keys(a, peer)).orElse(List.of()).stream().map(key -> key.getBytes(StandardCharsets.UTF_8))
                .toList();
    }

    private List<String> keys(Assignment assignment, Member peer) {
        var pair = assignment.pairKeys().get(peer);
        if (pair == null) {
            return List.of(assignment.key());
        }
        return pair.exclusive() && !isRolledBack(new Peer(assignment.groupUid(), peer))
                ? List.of(pair.key())
                : List.of(pair.key(), assignment.key());
    }

    private boolean isRolledBack(Peer peer) {
        return uptime.get().compareTo(rolledBackUntil.getOrDefault(peer, Duration.ZERO)) < 0;
    }

    /** Records an authenticated rollback notice. It counts only for the group whose key has signed it. */
    void onRollback(String groupUid, Member peer) {
        var now = uptime.get();
        rolledBackUntil.values().removeIf(end -> end.compareTo(now) <= 0);
        // A repeated notice does not extend the window, because it may be signed with the group's key.
        rolledBackUntil.putIfAbsent(new Peer(groupUid, peer), now.plus(ROLLBACK_WINDOW));
    }
}
