package io.quorate.wire;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import io.quorate.core.state.NodeStorage;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The JSON form of a {@link NodeStorage}. The keys must not change, and each may be missing.
 *
 * @param watchdog null if the agent has no watchdog configured
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record NodeStorageJson(String watchdog, Map<String, String> networkMounts, Map<String, Pod> pods) {

    /** The JSON form of a {@link NodeStorage.Pod}. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Pod(Long armedEpoch, String bootId, Boolean unmounted, String obstacle, String networkPath) {

        private static Pod of(NodeStorage.Pod pod) {
            return new Pod(pod.armedEpoch(), pod.bootId(), pod.unmounted(), pod.obstacle(), pod.networkPath());
        }

        private NodeStorage.Pod toPod() {
            return new NodeStorage.Pod(Objects.requireNonNullElse(armedEpoch, 0L),
                    Objects.requireNonNullElse(bootId, ""),
                    Objects.requireNonNullElse(unmounted, false), Objects.requireNonNullElse(obstacle, ""),
                    Objects.requireNonNullElse(networkPath, ""));
        }
    }

    public NodeStorageJson {
        networkMounts = Objects.requireNonNullElse(networkMounts, Map.of());
        pods = Objects.requireNonNullElse(pods, Map.of());
    }

    static NodeStorageJson of(NodeStorage storage) {
        return new NodeStorageJson(storage.watchdog().orElse(null), storage.networkMounts(),
                storage.pods().entrySet().stream()
                        .collect(Collectors.toMap(Map.Entry::getKey, pod -> Pod.of(pod.getValue()))));
    }

    NodeStorage toStorage() {
        return new NodeStorage(Optional.ofNullable(watchdog), networkMounts,
                pods.entrySet().stream().collect(Collectors.toMap(Map.Entry::getKey, pod -> pod.getValue().toPod())));
    }
}
