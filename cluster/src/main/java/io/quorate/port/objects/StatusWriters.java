package io.quorate.port.objects;

import io.fabric8.kubernetes.api.model.FieldsV1;
import io.fabric8.kubernetes.api.model.FieldsV1Builder;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntryBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Who wrote a pod's status: its phase proves something only where a kubelet stands behind it. */
public final class StatusWriters {

    private static final FieldsV1 PHASE = new FieldsV1Builder()
            .withAdditionalProperties(Map.of("f:status", Map.of("f:phase", Map.of()))).build();

    private StatusWriters() {}

    public static Stream<ManagedFieldsEntry> of(Pod pod) {
        return pod.getMetadata().getManagedFields().stream().filter(m -> "status".equals(m.getSubresource()));
    }

    public static boolean ownsPhase(ManagedFieldsEntry entry) {
        return entry.getFieldsV1() != null
                && entry.getFieldsV1().getAdditionalProperties().get("f:status") instanceof Map<?, ?> status
                && status.containsKey("f:phase");
    }

    /** Without the other fields that they wrote. */
    static List<ManagedFieldsEntry> trimmed(Pod pod) {
        return of(pod).map(m -> new ManagedFieldsEntryBuilder().withManager(m.getManager()).withTime(m.getTime())
                .withSubresource(m.getSubresource()).withFieldsV1(ownsPhase(m) ? PHASE : null).build()).toList();
    }
}
