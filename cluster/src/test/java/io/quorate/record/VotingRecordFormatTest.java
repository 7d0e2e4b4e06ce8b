package io.quorate.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.record.VolumeRecord;
import io.quorate.core.record.VotingRecord;
import io.quorate.core.voting.LeaseTiming;
import io.quorate.core.voting.Member;
import io.quorate.core.voting.VotingConfig;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class VotingRecordFormatTest {

    private static final VotingRecord HANDOVER = new VotingRecord(2, Optional.of(config(2, 1, 2, 4)), Set.of("db-0"),
            List.of(config(1, 1, 2, 3)));

    private static VotingConfig config(long epoch, int... nodes) {
        return new VotingConfig(epoch, IntStream.of(nodes).mapToObj(n -> new Member("w" + n, n)).toList(),
                LeaseTiming.of(Duration.ofSeconds(8)));
    }

    @Test
    void previous_configs_are_read_back() {
        assertThat(VotingRecordFormat.read(VotingRecordFormat.write(HANDOVER))).contains(HANDOVER);
    }

    @Test
    void the_last_release_finds_no_guarded_pod_while_the_voters_change() {
        var known = VotingRecordFormat.write(HANDOVER).get(VotingRecordFormat.ANNOTATION);

        assertThat(VotingRecordFormat.read(known)).isEqualTo(new VotingRecord(2, HANDOVER.config(), Set.of()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "null", "{}", "{\"epoch\": 2, \"pods\": []}",
            "{\"epoch\": 2, \"pods\": [], \"configs\": [null]}"})
    void damaged_previous_configs_make_the_record_unreadable(String text) {
        var annotations = new HashMap<>(VotingRecordFormat.write(HANDOVER));
        annotations.put("quorate.io/previous-votes", text);

        assertThatThrownBy(() -> VotingRecordFormat.read(annotations)).isInstanceOf(UnreadableRecord.class)
                .hasMessageContaining("quorate.io/previous-votes");
    }

    @Test
    void the_volumes_are_read_back_from_an_annotation_that_earlier_releases_ignore() {
        var watched = HANDOVER.with(new VolumeRecord(Map.of("db-0", "boot-1"), Map.of("db-0", "on NFS")));

        var annotations = VotingRecordFormat.write(watched);

        assertThat(annotations).containsAllEntriesOf(VotingRecordFormat.write(HANDOVER)).containsEntry(
                "quorate.io/volumes",
                "{\"epoch\":2,\"watched\":{\"db-0\":\"boot-1\"},\"networkPaths\":{\"db-0\":\"on NFS\"}}");
        assertThat(VotingRecordFormat.read(VotingRecordFormat.select(annotations))).contains(watched);
    }

    @Test
    void the_volumes_of_another_epoch_are_ignored() {
        var annotations = new HashMap<>(VotingRecordFormat.write(HANDOVER));
        annotations.put("quorate.io/volumes",
                "{\"epoch\": 1, \"watched\": {\"db-0\": \"boot-1\"}, \"networkPaths\": {}}");

        assertThat(VotingRecordFormat.read(annotations)).contains(HANDOVER);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "null", "{}", "{\"epoch\": 2, \"watched\": {}}",
            "{\"epoch\": 2, \"watched\": {\"db-0\": null}, \"networkPaths\": {}}"})
    void damaged_volumes_make_the_record_unreadable(String text) {
        var annotations = new HashMap<>(VotingRecordFormat.write(HANDOVER));
        annotations.put("quorate.io/volumes", text);

        assertThatThrownBy(() -> VotingRecordFormat.read(annotations)).isInstanceOf(UnreadableRecord.class)
                .hasMessageContaining("quorate.io/volumes");
    }
}
