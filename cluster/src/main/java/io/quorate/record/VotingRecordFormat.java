package io.quorate.record;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import io.quorate.core.record.VotingRecord;
import io.quorate.json.Field;
import io.quorate.json.Json;
import io.quorate.wire.VotingConfigJson;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Encodes a {@link VotingRecord} as an annotation of the group record. It is an annotation so that operator versions without
 * voting can still read the record.
 */
public final class VotingRecordFormat {

    public static final String ANNOTATION = "quorate.io/votes";

    private VotingRecordFormat() {}

    /**
     * The stored form. The component names are JSON keys and must not change.
     *
     * @param licence the voting configuration; null if voting has been withdrawn
     */
    record VotingRecordJson(long epoch, VotingConfigJson licence, Set<String> pods) {}

    static String write(VotingRecord voting) {
        return Json.write(new VotingRecordJson(voting.epoch(), voting.config().map(VotingConfigJson::of).orElse(null),
                new TreeSet<>(voting.pods())));
    }

    /** @throws UnreadableRecord with a message that names the annotation and the error */
    public static VotingRecord read(String text) {
        try {
            var json = Field.present("votes", Json.read(text, new TypeReference<VotingRecordJson>() {
            }));
            return new VotingRecord(Field.epoch("epoch", json.epoch()),
                    Optional.ofNullable(json.licence()).map(VotingConfigJson::toConfig),
                    Field.present("pods", json.pods()));
        } catch (JsonProcessingException e) {
            throw UnreadableRecord.annotation(ANNOTATION, text, Json.words(e));
        } catch (IllegalArgumentException e) {
            throw UnreadableRecord.annotation(ANNOTATION, text, e.getMessage());
        }
    }
}
