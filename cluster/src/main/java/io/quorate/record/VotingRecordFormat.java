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

/** A {@link VotingRecord} as an annotation of the group's record: versions that know nothing of votes read the record, too. */
public final class VotingRecordFormat {

    public static final String ANNOTATION = "quorate.io/votes";

    private VotingRecordFormat() {}

    /** @param licence null if votes do not count any more */
    record MandateJson(long epoch, VotingConfigJson licence, Set<String> pods) {}

    static String write(VotingRecord mandate) {
        return Json.write(new MandateJson(mandate.epoch(), mandate.config().map(VotingConfigJson::of).orElse(null),
                new TreeSet<>(mandate.pods())));
    }

    /** @throws UnreadableRecord naming the annotation, and what is wrong with it */
    public static VotingRecord read(String text) {
        try {
            var read = Field.present("votes", Json.read(text, new TypeReference<MandateJson>() {
            }));
            return new VotingRecord(Field.epoch("epoch", read.epoch()),
                    Optional.ofNullable(read.licence()).map(VotingConfigJson::toConfig),
                    Field.present("pods", read.pods()));
        } catch (JsonProcessingException e) {
            throw UnreadableRecord.annotation(ANNOTATION, text, Json.words(e));
        } catch (IllegalArgumentException e) {
            throw UnreadableRecord.annotation(ANNOTATION, text, e.getMessage());
        }
    }
}
