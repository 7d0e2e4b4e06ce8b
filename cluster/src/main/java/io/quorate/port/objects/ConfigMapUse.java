package io.quorate.port.objects;

import io.fabric8.kubernetes.api.model.EnvFromSource;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.KeyToPath;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Volume;
import java.util.List;
import java.util.stream.Stream;

/**
 * A ConfigMap without which a pod does not start.
 *
 * @param keys the keys that it must have
 */
public record ConfigMapUse(String name, List<String> keys) {

    /** Every pod mounts this one, and the control plane creates it again if it is deleted. */
    private static final String ROOT_CA = "kube-root-ca.crt";

    public ConfigMapUse {
        keys = List.copyOf(keys);
    }

    public static Stream<ConfigMapUse> of(PodSpec spec) {
        return Stream.concat(spec.getVolumes().stream().flatMap(ConfigMapUse::of),
                Stream.concat(spec.getInitContainers().stream(), spec.getContainers().stream())
                        .flatMap(container -> Stream.concat(container.getEnvFrom().stream().flatMap(ConfigMapUse::of),
                                container.getEnv().stream().flatMap(ConfigMapUse::of))));
    }

    static Stream<ConfigMapUse> of(Volume volume) {
        return Stream.concat(
                Stream.ofNullable(volume.getConfigMap())
                        .flatMap(map -> required(map.getName(), map.getOptional(), keys(map.getItems()))),
                Stream.ofNullable(volume.getProjected()).flatMap(projected -> Stream.ofNullable(projected.getSources()))
                        .flatMap(List::stream)
                        .flatMap(source -> Stream.ofNullable(source.getConfigMap()))
                        .flatMap(map -> required(map.getName(), map.getOptional(), keys(map.getItems()))));
    }

    static Stream<ConfigMapUse> of(EnvFromSource source) {
        return Stream.ofNullable(source.getConfigMapRef())
                .flatMap(map -> required(map.getName(), map.getOptional(), List.of()));
    }

    static Stream<ConfigMapUse> of(EnvVar variable) {
        return Stream.ofNullable(variable.getValueFrom())
                .flatMap(source -> Stream.ofNullable(source.getConfigMapKeyRef()))
                .flatMap(map -> required(map.getName(), map.getOptional(), List.of(map.getKey())));
    }

    private static List<String> keys(List<KeyToPath> items) { return items.stream().map(KeyToPath::getKey).toList(); }

    private static Stream<ConfigMapUse> required(String name, Boolean optional, List<String> keys) {
        return name == null || name.equals(ROOT_CA) || Boolean.TRUE.equals(optional)
                ? Stream.empty()
                : Stream.of(new ConfigMapUse(name, keys));
    }
}
