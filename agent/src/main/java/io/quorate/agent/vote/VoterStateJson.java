package io.quorate.agent.vote;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import io.quorate.core.voting.Member;
import io.quorate.core.voting.PersistedVote;
import io.quorate.core.voting.VoterState;
import io.quorate.json.Json;
import io.quorate.wire.VotingConfigJson;
import java.time.Duration;
import java.util.Optional;

/**
 * {@link VoterState} as they are written down.
 *
 * @param schema changes only with what older versions must not touch
 * @param epoch that this node gave its word for last
 * @param holder who may run the group under it; nobody if null
 * @param lock for how many milliseconds that is kept
 * @param longer for how many it may live by earlier votes
 * @param licence null for a node that was never to run the group
 */
@JsonIgnoreProperties(ignoreUnknown = true)
record VoterStateJson(int schema, long epoch, Member holder, long lock, long longer, VotingConfigJson licence,
        boolean over) {

    private static final int SCHEMA = 1;

    static String write(VoterState promises) {
        var word = promises.vote();
        return Json.write(new VoterStateJson(SCHEMA, word.epoch(), word.holder().orElse(null), word.lock().toMillis(),
                word.inheritedLock().toMillis(),
                promises.config().map(VotingConfigJson::of).orElse(null), promises.released()));
    }

    /** @throws IllegalArgumentException if it is not whole, or of a later version */
    static VoterState read(String text) {
        try {
            var file = Json.read(text, new TypeReference<VoterStateJson>() {
            });
            if (file.schema() != SCHEMA) {
                throw new IllegalArgumentException("schema " + file.schema() + "; this version knows " + SCHEMA);
            }
            return new VoterState(
                    new PersistedVote(file.epoch(), Optional.ofNullable(file.holder()), Duration.ofMillis(file.lock()),
                            Duration.ofMillis(file.longer())),
                    Optional.ofNullable(file.licence()).map(VotingConfigJson::toConfig), file.over());
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(Json.words(e), e);
        }
    }
}
