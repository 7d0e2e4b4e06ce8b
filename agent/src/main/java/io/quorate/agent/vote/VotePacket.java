package io.quorate.agent.vote;

import io.quorate.core.voting.Member;
import java.util.List;

/**
 * All that one node has to tell another one in a round.
 *
 * @param nonce of who writes, which changes every few seconds
 * @param echo the last mark that came from the other: so it sees that nobody has recorded this letter and sends it again
 */
record VotePacket(Member from, long nonce, long echo, List<VoteMessage> messages) {

    VotePacket {
        messages = List.copyOf(messages);
    }
}
