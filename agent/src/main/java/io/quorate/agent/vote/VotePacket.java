package io.quorate.agent.vote;

import io.quorate.core.voting.Member;
import java.util.List;

/**
 * The messages that one agent sends to one peer in a round.
 *
 * @param nonce the sender's current nonce, which changes every few seconds
 * @param echo the last nonce received from the peer, which the peer uses to detect replayed packets
 */
record VotePacket(Member sender, long nonce, long echo, List<VoteMessage> messages) {

    VotePacket {
        messages = List.copyOf(messages);
    }
}
