package io.quorate.port.objects;

import io.fabric8.kubernetes.api.model.FieldsV1;
import io.fabric8.kubernetes.api.model.FieldsV1Builder;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntryBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Finds the field managers of a pod's status. The phase proves that a pod has stopped only if a kubelet wrote it. */
public final class StatusWriters {

    private static final FieldsV1 PHASE_FIELD = new FieldsV1Builder()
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

    /** Returns the managers of the status, each with no other field than the phase. */
    static List<ManagedFieldsEntry> trimmed(Pod pod) {
        return of(pod).map(m -> new ManagedFieldsEntryBuilder().withManager(m.getManager()).withTime(m.getTime())
                .withSubresource(m.getSubresource()).withFieldsV1(ownsPhase(m) ? PHASE_FIELD : null).build()).toList();
    }
}
