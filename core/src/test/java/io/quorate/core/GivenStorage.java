package io.quorate.core;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.core.record.VolumeRecord;
import io.quorate.core.state.FreezeLimits;
import io.quorate.core.state.NodeStorage;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Parses the volumes in a corpus case. The corpus's README describes the keys. */
final class GivenStorage {

    private GivenStorage() {}

    static FreezeLimits freezeLimits(JsonNode root) {
        var shared = new HashMap<String, FreezeLimits.SharedVolume>();
        texts(root.path("shared")).forEach((pod, why) -> shared.put(pod, new FreezeLimits.SharedVolume(why, true)));
        Given.texts(root.path("unbound")).forEach(pod -> shared.put(pod,
                new FreezeLimits.SharedVolume("volume data has no bound PersistentVolume", false)));
        return new FreezeLimits(shared, byKey(root.path("hostPaths"), Given::texts),
                texts(root.path("runtimeClasses")));
    }

    static NodeStorage report(JsonNode storage) {
        if (storage.asText().equals("unreported")) {
            return NodeStorage.UNREPORTED;
        }
        Given.only(storage, Set.of("watchdog", "networkMounts", "pods"));
        return new NodeStorage(
                Optional.ofNullable(storage.get("watchdog")).map(state -> state.asText().replaceFirst("^usable$", "")),
                texts(storage.path("networkMounts")), byKey(storage.path("pods"), GivenStorage::pod));
    }

    private static NodeStorage.Pod pod(JsonNode pod) {
        Given.only(pod, Set.of("armed", "boot", "unmounted", "obstacle", "networkPath"));
        return new NodeStorage.Pod(pod.path("armed").asLong(), pod.path("boot").asText(),
                pod.path("unmounted").asBoolean(),
                pod.path("obstacle").asText(), pod.path("networkPath").asText());
    }

    static VolumeRecord volumeRecord(JsonNode votes) {
        return new VolumeRecord(texts(votes.path("watched")), texts(votes.path("networkPaths")));
    }

    private static Map<String, String> texts(JsonNode map) { return byKey(map, JsonNode::asText); }

    private static <T> Map<String, T> byKey(JsonNode map, Function<JsonNode, T> value) {
        return map.propertyStream()
                .collect(Collectors.toMap(Map.Entry::getKey, entry -> value.apply(entry.getValue())));
    }
}
