package io.quorate.record;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.quorate.api.v1alpha1.Names;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.core.record.GroupRecord;
import io.quorate.core.state.Recorded;
import io.quorate.port.Api;
import java.time.Clock;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Group records: one ConfigMap for each group, in its namespace. Every write is a compare-and-set. */
public final class GroupRecords {

    private static final String FINALIZER = "quorate.io/record";
    private static final String REBUILT = "quorate.io/rebuilt";
    /** Label by which Velero leaves a record out: restored beside another group or node it would speak of the wrong one. */
    static final String NO_BACKUP = "velero.io/exclude-from-backup";

    private final Api api;
    private final Clock clock;
    private final LastRead<GroupRecord> last;

    public GroupRecords(Api api, Clock clock) {
        this(api, clock, new LastRead<>());
    }

    private GroupRecords(Api api, Clock clock, LastRead<GroupRecord> last) {
        this.api = api;
        this.clock = clock;
        this.last = last;
    }

    /** Returns a copy that reads and writes through another API, and shares the parsed records with this one. */
    public GroupRecords using(Api other) {
        return new GroupRecords(other, clock, last);
    }

    /** Name of a group's record. */
    public static String name(String group) { return "quorate-group-" + group; }

    /** Reads the group's record. It is as fresh as the reads of this instance's API. */
    public Versioned<Recorded> read(ResourceGroup group) {
        var meta = group.getMetadata();
        var map = api.configMap(meta.getNamespace(), name(meta.getName()));
        var recorded = map.map(m -> recorded(m, meta.getName(), meta.getUid())).orElseGet(Recorded.Absent::new);
        if (!(recorded instanceof Recorded.Present present && present.kept())) {
            // Let go, and mostly not read again.
            last.gone(meta.getNamespace() + "/" + meta.getName());
        }
        return Versioned.of(recorded, map);
    }

    private Recorded recorded(ConfigMap map, String group, String groupUid) {
        try {
            UnreadableRecord.expectOwn(map, "group");
            var data = Optional.ofNullable(map.getData()).orElse(Map.of());
            var annotations = Optional.ofNullable(map.getMetadata().getAnnotations());
            var votes = VotingRecordFormat.select(annotations.orElse(Map.of()));
            var finished = annotations.map(a -> a.get(FinishedFormat.ANNOTATION));
            var text = new HashMap<>(data);
            text.putAll(votes);
            finished.ifPresent(f -> text.put(FinishedFormat.ANNOTATION, f));
            var record = last.record(map.getMetadata().getNamespace() + "/" + group, groupUid, text, () -> {
                var read = GroupFormat.read(data, group, groupUid)
                        .withFinished(finished.map(FinishedFormat::read).orElse(Map.of()));
                return VotingRecordFormat.read(votes).map(read::under).orElse(read);
            });
            return new Recorded.Present(record, map.getMetadata().getFinalizers().contains(FINALIZER));
        } catch (UnreadableRecord e) {
            return new Recorded.Unreadable(e.in(map, Recorded.Unreadable.REMEDY).getMessage());
        }
    }

    /** Creates the record, or replaces it if it still has that version; a conflict is a {@code 409} to the caller. */
    public void write(ResourceGroup group, Optional<String> version, GroupRecord next, boolean rebuilt) {
        var meta = group.getMetadata();
        var owner = new OwnerReferenceBuilder().withApiVersion(group.getApiVersion()).withKind(group.getKind())
                .withName(meta.getName()).withUid(meta.getUid()).withController(true).withBlockOwnerDeletion(true)
                .build();
        var map = new ConfigMapBuilder().withNewMetadata().withNamespace(meta.getNamespace())
                .withName(name(meta.getName()))
                .addToLabels(Names.RECORD_LABEL, "group").addToLabels("app.kubernetes.io/managed-by", "quorate")
                .addToLabels(NO_BACKUP, "true")
                .withFinalizers(FINALIZER).withOwnerReferences(owner)
                .withResourceVersion(version.orElse(null)).endMetadata()
                .withData(GroupFormat.write(meta.getName(), meta.getUid(), next));
        next.mandate().ifPresent(m -> map.editMetadata()
                .addToAnnotations(VotingRecordFormat.write(m)).endMetadata());
        if (!next.finished().isEmpty()) {
            map.editMetadata().addToAnnotations(FinishedFormat.ANNOTATION, FinishedFormat.write(next.finished()))
                    .endMetadata();
        }
        if (rebuilt) {
            map.editMetadata().addToAnnotations(REBUILT, clock.instant().toString()).endMetadata();
        }
        if (version.isPresent()) {
            api.update(map.build());
        } else {
            api.create(map.build());
        }
    }

    /** Takes the record's finalizer off: its group is gone. */
    public void letGo(ResourceGroup group, String version) {
        var meta = group.getMetadata();
        api.configMap(meta.getNamespace(), name(meta.getName()))
                .filter(m -> m.getMetadata().getResourceVersion().equals(version))
                .ifPresent(m -> api.update(
                        new ConfigMapBuilder(m).editMetadata().removeFromFinalizers(FINALIZER).endMetadata().build()));
    }
}
