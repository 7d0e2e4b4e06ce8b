package io.quorate.agent.vote;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.voting.Member;
import io.quorate.wire.Assignment;
import io.quorate.wire.PairKey;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class VoteKeysTest {

    private static final Member SELF = new Member("w1", 1);
    private static final Member CURRENT = new Member("w2", 2);
    private static final Member UPGRADING = new Member("w3", 3);
    private static final Member WITHOUT_PAIR_KEY = new Member("w4", 4);

    private Duration now = Duration.ofMinutes(1);
    private final VoteKeys keys = new VoteKeys(SELF, groupUid -> Optional.of(assignment(groupUid)), () -> now);

    private static Assignment assignment(String groupUid) {
        var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 7412);
        return new Assignment(groupUid, "shop/" + groupUid, "group",
                Map.of(SELF, address, CURRENT, address, UPGRADING, address, WITHOUT_PAIR_KEY, address), 1,
                Optional.empty(), false, 0,
                Map.of(), Set.of(),
                Map.of(CURRENT, new PairKey("w1-w2", true), UPGRADING, new PairKey("w1-w3", false)));
    }

    private List<String> keysFor(String groupUid, Member peer) {
        return keys.of(groupUid, peer).stream().map(key -> new String(key, StandardCharsets.UTF_8)).toList();
    }

    @Test
    void the_group_key_is_used_only_for_peers_that_may_lack_the_pair_key() {
        assertThat(keysFor("db", CURRENT)).containsExactly("w1-w2");
        assertThat(keysFor("db", UPGRADING)).containsExactly("w1-w3", "group");
        assertThat(keysFor("db", WITHOUT_PAIR_KEY)).containsExactly("group");
    }

    @Test
    void no_key_signs_for_this_node_or_for_an_unknown_member() {
        assertThat(keysFor("db", SELF)).isEmpty();
        assertThat(keysFor("db", new Member("w2", 99))).isEmpty();
    }

    @Test
    void a_rollback_notice_counts_for_its_own_group_and_for_ten_minutes() {
        keys.onRollback("db", CURRENT);
        assertThat(keysFor("db", CURRENT)).containsExactly("w1-w2", "group");
        assertThat(keysFor("queue", CURRENT)).containsExactly("w1-w2");

        now = now.plusMinutes(9);
        keys.onRollback("db", CURRENT);
        now = now.plusMinutes(1);
        assertThat(keysFor("db", CURRENT)).containsExactly("w1-w2");
    }
}
