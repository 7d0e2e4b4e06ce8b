package io.quorate.agent.vote;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import io.quorate.core.voting.Member;
import io.quorate.core.voting.PersistedVote;
import io.quorate.core.voting.VoterState;
import io.quorate.json.Json;
import io.quorate.wire.VotingConfigJson;
import java.time.Duration;
import java.util.Optional;

/**
 * The file format of a {@link VoterState}. The component names are the JSON keys on the nodes' disks and must not change.
 *
 * @param schema raised only for a change that older versions must reject
 * @param epoch the epoch of this node's last vote
 * @param holder the member that received the vote, or null if the epoch is sealed
 * @param lock {@link PersistedVote#lock} in milliseconds
 * @param longer {@link PersistedVote#inheritedLock} in milliseconds
 * @param licence {@link VoterState#config}, or null if this node was never assigned to run the group
 * @param over {@link VoterState#released}
 */
@JsonIgnoreProperties(ignoreUnknown = true)
record VoterStateJson(int schema, long epoch, Member holder, long lock, long longer, VotingConfigJson licence,
        boolean over) {

    private static final int SCHEMA = 1;

    static String write(VoterState state) {
        var vote = state.vote();
        return Json.write(new VoterStateJson(SCHEMA, vote.epoch(), vote.holder().orElse(null), vote.lock().toMillis(),
                vote.inheritedLock().toMillis(), state.config().map(VotingConfigJson::of).orElse(null),
                state.released()));
    }

    /** @throws IllegalArgumentException if the text is malformed, incomplete or has another schema */
    static VoterState read(String text) {
        var json = Json.readObject(text, VoterStateJson.class);
        if (json.schema() != SCHEMA) {
            throw new IllegalArgumentException(
                    "it has schema " + json.schema() + ", but this version supports only schema " + SCHEMA);
        }
        return new VoterState(
                new PersistedVote(json.epoch(), Optional.ofNullable(json.holder()), Duration.ofMillis(json.lock()),
                        Duration.ofMillis(json.longer())),
                Optional.ofNullable(json.licence()).map(VotingConfigJson::toConfig), json.over());
    }
}
