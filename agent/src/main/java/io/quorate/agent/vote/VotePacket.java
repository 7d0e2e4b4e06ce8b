package io.quorate.agent.vote;

import io.quorate.core.voting.Member;
import java.util.List;

/**
 * All that one node has to tell another one in a round.
 *
 * @param mark of who writes, which changes every few seconds
 * @param repeats the last mark that came from the other: so it sees that nobody has recorded this letter and sends it again
 */
record VotePacket(Member from, long mark, long repeats, List<VoteMessage> notes) {

    VotePacket {
        notes = List.copyOf(notes);
    }
}
