package io.quorate.record;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import io.quorate.core.record.VolumeRecord;
import io.quorate.core.record.VotingRecord;
import io.quorate.json.Field;
import io.quorate.json.Json;
import io.quorate.wire.VotingConfigJson;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Encodes a {@link VotingRecord} as an annotation of the group record. It is an annotation so that operator versions without
 * voting can still read the record.
 */
public final class VotingRecordFormat {

    public static final String ANNOTATION = "quorate.io/votes";

    /**
     * Holds the pods and the previous configs while the voters change. Version 0.1.0 ignores it, and finds no pods in {@link #ANNOTATION},
     * so it does not accept a seal of the new config alone.
     */
    private static final String HANDOVER_ANNOTATION = "quorate.io/previous-votes";

    /** Holds the {@link VolumeRecord}, unless that is empty. Versions up to 0.2.0 ignore it, and drop it with their next write. */
    private static final String VOLUMES_ANNOTATION = "quorate.io/volumes";

    private VotingRecordFormat() {}

    /**
     * The stored form. The component names are JSON keys and must not change.
     *
     * @param licence the voting configuration; null if voting has been withdrawn
     */
    record VotingRecordJson(long epoch, VotingConfigJson licence, Set<String> pods) {}

    /** The stored form of {@link #HANDOVER_ANNOTATION}. */
    record HandoverJson(long epoch, List<VotingConfigJson> configs, Set<String> pods) {}

    /** The stored form of {@link #VOLUMES_ANNOTATION}. */
    record VolumesJson(long epoch, Map<String, String> watched, Map<String, String> networkPaths) {}

    /** Returns the annotations that store the record. */
    static Map<String, String> write(VotingRecord voting) {
        var annotations = new HashMap<>(writeVotes(voting));
        var volumes = voting.volumes();
        if (!volumes.equals(VolumeRecord.NONE)) {
            annotations.put(VOLUMES_ANNOTATION,
                    Json.write(new VolumesJson(voting.epoch(), new TreeMap<>(volumes.watched()),
                            new TreeMap<>(volumes.networkPaths()))));
        }
        return annotations;
    }

    private static Map<String, String> writeVotes(VotingRecord voting) {
        var config = voting.config().map(VotingConfigJson::of).orElse(null);
        var pods = new TreeSet<>(voting.pods());
        return voting.previousConfigs().isEmpty()
                ? Map.of(ANNOTATION, Json.write(new VotingRecordJson(voting.epoch(), config, pods)))
                : Map.of(ANNOTATION, Json.write(new VotingRecordJson(voting.epoch(), config, Set.of())),
                        HANDOVER_ANNOTATION,
                        Json.write(new HandoverJson(voting.epoch(),
                                voting.previousConfigs().stream().map(VotingConfigJson::of).toList(), pods)));
    }

    /** Returns those of a ConfigMap's annotations that belong to this format. */
    static Map<String, String> select(Map<String, String> annotations) {
        var selected = new HashMap<>(annotations);
        selected.keySet().retainAll(Set.of(ANNOTATION, HANDOVER_ANNOTATION, VOLUMES_ANNOTATION));
        return selected;
    }

    /** @throws UnreadableRecord with a message that names the annotation and the error */
    static Optional<VotingRecord> read(Map<String, String> annotations) {
        return Optional.ofNullable(annotations.get(ANNOTATION)).map(VotingRecordFormat::read)
                .map(voting -> readOptional(annotations, HANDOVER_ANNOTATION, HandoverJson.class,
                        json -> withHandover(voting, json)).orElse(voting))
                .map(voting -> readOptional(annotations, VOLUMES_ANNOTATION, VolumesJson.class,
                        json -> withVolumes(voting, json)).orElse(voting));
    }

    private static <T> Optional<VotingRecord> readOptional(Map<String, String> annotations, String key, Class<T> type,
            Function<T, VotingRecord> convert) {
        return Optional.ofNullable(annotations.get(key)).map(text -> {
            try {
                return convert.apply(Json.readObject(text, type));
            } catch (IllegalArgumentException e) {
                throw UnreadableRecord.annotation(key, text, e.getMessage());
            }
        });
    }

    private static VotingRecord withVolumes(VotingRecord voting, VolumesJson json) {
        return json.epoch() != voting.epoch()
                ? voting
                : voting.with(new VolumeRecord(Field.present("watched", json.watched()),
                        Field.present("networkPaths", json.networkPaths())));
    }

    private static VotingRecord withHandover(VotingRecord voting, HandoverJson json) {
        return json.epoch() != voting.epoch() || voting.isWithdrawn()
                ? voting
                : new VotingRecord(voting.epoch(), voting.config(), Field.present("pods", json.pods()),
                        Field.present("configs", json.configs()).stream().map(VotingConfigJson::toConfig).toList());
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
