package io.quorate.record;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import io.quorate.json.Json;
import java.util.Map;
import java.util.TreeMap;

/**
 * Encodes a group's finished Jobs, by resource name, as an annotation of the group record. It is an annotation because older
 * operator versions reject a record with an unknown data key.
 */
final class FinishedFormat {

    static final String ANNOTATION = "quorate.io/finished";

    private FinishedFormat() {}

    static String write(Map<String, String> jobs) { return Json.write(new TreeMap<>(jobs)); }

    /** @throws UnreadableRecord with a message that names the annotation and the error */
    static Map<String, String> read(String text) {
        try {
            var jobs = Json.read(text, new TypeReference<Map<String, String>>() {
            });
            if (jobs == null || jobs.containsValue(null)) {
                throw UnreadableRecord.annotation(ANNOTATION, text, "the name of a Job is missing");
            }
            return jobs;
        } catch (JsonProcessingException e) {
            throw UnreadableRecord.annotation(ANNOTATION, text, Json.words(e));
        }
    }
}
