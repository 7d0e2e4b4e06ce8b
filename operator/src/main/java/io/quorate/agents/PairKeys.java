package io.quorate.agents;

import io.quorate.core.voting.Member;
import io.quorate.wire.Assignment;
import io.quorate.wire.PairKey;
import java.util.HashMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Gives each pair of a group's members its own HMAC key, so that one member cannot sign as another.
 *
 * @param derive maps a name to a key that cannot be computed from the keys of other names
 */
record PairKeys(UnaryOperator<String> derive) {

    /**
     * Adds the keys of one node to its assignment.
     *
     * @param hasPairKeys whether a peer's agent is known to sign with pair keys in this group
     */
    Assignment addTo(Assignment assignment, Member self, Predicate<Member> hasPairKeys) {
        var keys = new HashMap<Member, PairKey>();
        for (var peer : assignment.peers().keySet()) {
            if (!peer.equals(self)) {
                keys.put(peer, new PairKey(key(assignment.groupUid(), name(self), name(peer)), hasPairKeys.test(peer)));
            }
        }
        return assignment.withPairKeys(keys);
    }

    private String key(String groupUid, String one, String other) {
        return derive.apply(groupUid + "/" + (one.compareTo(other) < 0 ? one + "/" + other : other + "/" + one));
    }

    private static String name(Member member) { return member.node() + "/" + member.number(); }
}
