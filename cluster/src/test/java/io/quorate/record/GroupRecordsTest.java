package io.quorate.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.InstanceOfAssertFactories.type;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.core.record.Avoidance;
import io.quorate.core.record.Claim;
import io.quorate.core.record.Decision;
import io.quorate.core.record.Evidence;
import io.quorate.core.record.Failures;
import io.quorate.core.record.GroupRecord;
import io.quorate.core.record.Instance;
import io.quorate.core.record.Machine;
import io.quorate.core.record.ReleaseReason;
import io.quorate.core.record.Workload;
import io.quorate.core.state.Recorded;
import io.quorate.port.ApiException;
import io.quorate.port.client.KubernetesApi;
import java.time.Clock;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@EnableKubernetesMockClient(crud = true, https = false)
class GroupRecordsTest {

    private static final Instant TIME = Instant.parse("2026-11-23T12:00:00.123Z");
    private static final GroupRecord FULL = full();

    KubernetesClient client;

    private GroupRecords records;
    private ResourceGroup group;

    @BeforeEach
    void group() {

        records = new GroupRecords(new KubernetesApi(client, "quorate-system"), Clock.systemUTC());
        group = new ResourceGroup();
        group.getMetadata().setNamespace("shop");
        group.getMetadata().setName("db");
        group.getMetadata().setUid("group-uid");
    }

    private static GroupRecord full() {
        var machine = new Machine("uid-w1", "system-1", "machine-1", "", "boot-1");
        var gone = new Instance("main", "u1", "db-0", "w1", machine, 6, Instance.State.STOPPING, TIME,
                Optional.of(TIME), 3, Optional.of(TIME), Optional.of("boot-1"), Optional.empty());
        var going = new Instance("main", "u2", "db-0", "w1", machine, 6, Instance.State.STOPPING, TIME,
                Optional.empty(), 0, Optional.of(TIME), Optional.of("boot-1"), Optional.empty());
        var never = new Instance("main", "u3", "db-0", "", new Machine("", "", "", "", ""), 7,
                Instance.State.STOPPED, TIME, Optional.empty(), 0, Optional.empty(), Optional.empty(),
                Optional.of(new Evidence(Evidence.Kind.NeverBound, "", TIME)));
        var there = new Instance("main", "u4", "db-0", "w2", machine, 7, Instance.State.ADMITTED, TIME,
                Optional.empty(), 0, Optional.empty(), Optional.empty(), Optional.empty());
        return new GroupRecord(7, List.of("w1", "w2", "w3"),
                Optional.of(new Claim(7, "w2", machine, Claim.State.HELD, TIME, "NodeSilent")), TIME,
                List.of(gone.stopped(new Evidence(Evidence.Kind.OutOfService, "w1/boot-1", TIME)), going, never, there),
                Map.of("main", new Workload.Valid("StatefulSet", "db")),
                List.of(new Failures("main", "w3", List.of(TIME, TIME))),
                List.of(new Avoidance("w3", TIME, "Unschedulable")),
                List.of(new Decision(7, TIME, Decision.Action.Failover, "w1", "w2", "NodeSilent", "OutOfService",
                        new Decision.Times(Optional.of(TIME.minusSeconds(40)), Optional.of(TIME.minusSeconds(20)),
                                Optional.of(TIME.minusSeconds(15)),
                                Optional.of(TIME.plusSeconds(5)))),
                        new Decision(1, TIME, Decision.Action.Start, "", "w1", "FirstEligibleOwner", "",
                                Decision.Times.NONE)),
                Optional.empty(), Map.of());
    }

    @Test
    void what_was_written_is_read_again() {
        records.write(group, Optional.empty(), FULL, false);

        var read = records.read(group);

        assertThat(read.value()).isEqualTo(new Recorded.Present(FULL, true));
        assertThat(read.version()).contains(map().getMetadata().getResourceVersion());
    }

    @ParameterizedTest
    @ValueSource(strings = {"null", "[]", "{\"schema\":null}", "migrate"})
    void finished_jobs_are_kept_where_earlier_versions_do_not_read_and_are_read_strictly(String damaged) {
        var record = FULL.withFinished(Map.of("schema", "migrate"));
        records.write(group, Optional.empty(), record, false);
        assertThat(records.read(group).value()).isEqualTo(new Recorded.Present(record, true));
        assertThat(map().getData().toString()).doesNotContain("migrate");

        client.resource(
                map().edit().editMetadata().addToAnnotations("quorate.io/finished", damaged).endMetadata().build())
                .update();

        assertThat(records.read(group).value()).isInstanceOf(Recorded.Unreadable.class).asString()
                .contains("quorate.io/finished");
    }

    @Test
    void a_group_without_record_has_none() {
        assertThat(records.read(group))
                .isEqualTo(new Versioned<>(new Recorded.Absent(), Optional.empty(), Optional.empty()));
    }

    @Test
    void the_record_is_owned_by_its_group_and_kept_by_a_finalizer() {
        records.write(group, Optional.empty(), FULL, false);

        var meta = map().getMetadata();
        assertThat(meta.getLabels()).containsEntry("quorate.io/record", "group")
                .containsEntry("velero.io/exclude-from-backup", "true");
        assertThat(meta.getFinalizers()).containsExactly("quorate.io/record");
        assertThat(meta.getOwnerReferences()).singleElement().returns("ResourceGroup", o -> o.getKind())
                .returns("quorate.io/v1alpha1", o -> o.getApiVersion()).returns("db", o -> o.getName())
                .returns("group-uid", o -> o.getUid()).returns(true, o -> o.getController());
    }

    @Test
    void a_second_write_replaces_the_first() {
        records.write(group, Optional.empty(), FULL, false);

        records.write(group, records.read(group).version(), FULL.release(ReleaseReason.QuorumLost, TIME), true);

        assertThat(records.read(group).value())
                .isEqualTo(new Recorded.Present(FULL.release(ReleaseReason.QuorumLost, TIME), true));
        assertThat(map().getMetadata().getAnnotations()).containsKey("quorate.io/rebuilt");
    }

    @Test
    void a_record_changed_since_is_not_replaced() {
        records.write(group, Optional.empty(), FULL, false);
        var seen = records.read(group).version();
        records.write(group, seen, FULL.release(ReleaseReason.QuorumLost, TIME), false);

        assertThatThrownBy(() -> records.write(group, seen, FULL, false)).isInstanceOfSatisfying(ApiException.class,
                e -> assertThat(e.overtaken()).isTrue());
    }

    @Test
    void let_go_takes_the_own_finalizer_alone() {
        records.write(group, Optional.empty(), FULL, false);
        client.resource(new ConfigMapBuilder(map()).editMetadata().addToFinalizers("example.com/backup").endMetadata()
                .build()).update();

        records.letGo(group, records.read(group).version().orElseThrow());

        assertThat(map().getMetadata().getFinalizers()).containsExactly("example.com/backup");
        assertThat(records.read(group).value()).isEqualTo(new Recorded.Present(FULL, false));
    }

    @Test
    void a_record_changed_since_is_not_let_go() {
        records.write(group, Optional.empty(), FULL, false);
        var seen = records.read(group).version().orElseThrow();
        records.write(group, Optional.of(seen), FULL.release(ReleaseReason.QuorumLost, TIME), false);

        records.letGo(group, seen);

        assertThat(map().getMetadata().getFinalizers()).containsExactly("quorate.io/record");
    }

    /** Key; what is replaced in its value (all of it where empty) by what; what is told. */
    @ParameterizedTest(name = "{0}: {2}")
    @CsvSource(delimiter = '|', textBlock = """
            schema     |                     | 2                       | is '2': the expected value is '1'
            schema     |                     | ''                      | is '': the expected value is '1'
            group      |                     | other                   | is 'other': the expected value is 'db'
            groupUID   |                     | other                   | is 'other': the expected value is 'group-uid'
            epoch      |                     | many                    | is 'many': not an integer
            epoch      |                     | ''                      | is '': not an integer
            epoch      |                     | -1                      | is '-1': not an integer
            epoch      |                     | +7                      | is '+7': not an integer
            epoch      |                     | 07                      | is '07': not an integer
            epoch      |                     | 7.0                     | is '7.0': not an integer
            epoch      |                     | ٧                       | not an integer
            epoch      |                     | 9223372036854775807     | not an integer from 0 to 999999999999999
            epoch      |                     | 99999999999999999999999 | not an integer
            epoch      |                     | 6                       | is ahead of data.epoch 6
            epoch      |                     | 8                       | contradicts data.epoch 8
            owners     |                     | null                    | owners is missing
            owners     |                     | []                      | missing or of the wrong type
            owners     |                     | {}                      | committed is missing
            owners     | "w1","w2","w3"      |                         | no owner is listed
            owners     | "w1"                | null                    | an entry of committed is missing
            owners     | "w1"                | "w2"                    | an owner is listed twice
            owners     | "w1"                | "../w1"                 | owner '../w1' is not a valid object name
            owners     | "w1"                | 1                       | missing or of the wrong type
            owners     | }                   | ,"pending":[]}          | pending: unknown field
            claim      |                     | ''                      | missing or of the wrong type
            claim      |                     | {                       | invalid JSON
            claim      |                     | null {}                 | missing or of the wrong type
            claim      |                     | {}                      | missing or of the wrong type
            claim      | "epoch":7           | "epoch":8               | epoch 8 contradicts data.epoch 7
            claim      | "epoch":7           | "epoch":6               | epoch 6 contradicts data.epoch 7
            claim      | "epoch":7           | "epoch":-7              | epoch -7 is outside the range
            claim      | "epoch":7           | "epoch":"7"             | epoch: missing or of the wrong type
            claim      | "epoch":7           | "epoch":7.5             | epoch: missing or of the wrong type
            claim      | "epoch":7           | "epoch":null            | epoch: missing or of the wrong type
            claim      | "epoch":7,          |                         | epoch: missing or of the wrong type
            claim      | "epoch":7           | "epoch":7,"epoch":7     | invalid JSON
            claim      | "epoch":7           | "epoch":1e400           | epoch: missing or of the wrong type
            claim      | "node":"w2"         | "node":""               | a held claim names no node
            claim      | "node":"w2"         | "node":null             | node is missing
            claim      | "node":"w2"         | "node":"w9"             | epoch 7 on 'w9' does not match the newest entry of data.history
            claim      | "node":"w2"         | "host":"w2"             | host: unknown field
            claim      | "state":"Held"      | "state":"HELD"          | state 'HELD' is not one of Held, Released
            claim      | "state":"Held"      | "state":null            | state is missing
            claim      | "machine":{         | "machine":null,"m":{    | m: unknown field
            claim      | "bootID":"boot-1"   | "bootID":null           | machine.bootID is missing
            claim      | 2026-11-23T12       | 2026-11-23 12           | time '2026-11-23 12:00:00.123Z' is not a timestamp
            claim      | 2026-11-23          | +999999999-11-23        | is outside the years
            claim      | 2026-11-23          | 1926-11-23              | is outside the years
            claim      | "NodeSilent"        | null                    | reason is missing
            instances  |                     | null                    | instances is missing
            instances  |                     | [null]                  | an entry of instances is missing
            instances  |                     | [{}]                    | [0].epoch: missing or of the wrong type
            instances  |                     | [{"podUID":null}]       | [0].epoch: missing or of the wrong type
            instances  | "podUID":"u1",      |                         | podUID is missing
            instances  | "podUID":"u1"       | "podUID":" "            | podUID is empty
            instances  | "podUID":"u1"       | "podUID":"u2"           | pod u2 is listed twice
            instances  | "podUID":"u1"       | "podUID":1              | [0].podUID: missing or of the wrong type
            instances  | "epoch":6           | "epoch":8               | pod u1 of epoch 8 is ahead of data.epoch 7
            instances  | "epoch":6           | "epoch":-6              | epoch -6 is outside the range
            instances  | "state":"Stopped"   | "state":"Gone"          | state 'Gone' is not one of Admitted, Stopping, Stopped
            instances  | "state":"Stopping"  | "state":"Stopped"       | pod u2: state Stopped does not match
            instances  | "state":"Stopped"   | "state":"Admitted"      | pod u1: state Admitted does not match
            instances  | "state":"Stopped"   | "state":"Stopping"      | pod u1: state Stopping does not match
            instances  | "state":"Admitted"  | "state":"Stopped"       | pod u4: state Stopped does not match
            instances  | "bootIDAtDelete":"boot-1", |                  | pod u1: state Stopped does not match
            instances  | "type":"OutOfService" | "type":"Hope"         | evidence.type 'Hope' is not one of StopProof, NeverBound
            instances  | "type":"OutOfService" | "type":null           | evidence.type is missing
            instances  | "ref":"w1/boot-1",  |                         | evidence.ref is missing
            instances  | "pod":"db-0"        | "pod":""                | pod '' is not a valid object name
            instances  | "node":"w1"         | "node":"a/b"            | node 'a/b' is not a valid object name
            instances  | "resource":"main",  |                         | resource is missing
            instances  | "machine":          | "epoch":6,"machine":    | invalid JSON
            avoided    |                     | {}                      | missing or of the wrong type
            avoided    |                     | [null]                  | an entry of avoided is missing
            avoided    | "w3"                | null                    | node is missing
            avoided    | 2026                | soon                    | is not a timestamp such as
            since      |                     | ''                      | since '' is not a timestamp
            instances  | "restarts":3        | "restarts":-3           | restarts -3 is negative
            instances  | "restarts":3,       |                         | [0].restarts: missing or of the wrong type
            instances  | "since":"2026       | "since":"soon           | since 'soon
            instances  | "readyAt":"2026     | "readyAt":"soon         | readyAt 'soon
            failures   |                     | [null]                  | an entry of failures is missing
            failures   | "times":["2         | "times":["soon","2      | times 'soon' is not a timestamp
            failures   | "node":"w3"         | "node":""               | node '' is not a valid object name
            history    |                     | []                      | does not match the newest entry of data.history
            history    |                     | [null]                  | an entry of history is missing
            history    | Failover            | Flight                  | action 'Flight' is not one of Start, Failover
            history    | "epoch":7           | "epoch":8               | epoch 8 is ahead of data.epoch 7
            history    | "w2"                | null                    | to is missing
            workloads  |                     | null                    | workloads is missing
            workloads  |                     | {"main":null}           | main is missing
            workloads  | "kind"              | "sort"                  | sort: unknown field
            workloads  | "name":"db"         | "name":""               | name '' is not a valid object name
            pending    |                     | 0                       | is '0': schema 1 has no such key; remove it
            """)
    void a_record_edited_into_nonsense_is_unreadable_and_says_why(String key, String from, String to, String told) {
        var data = written();
        data.merge(key, String.valueOf(to), (old, all) -> from == null
                ? to
                : old.replaceFirst(java.util.regex.Pattern.quote(from), to == null ? "" : to));

        assertThat(unreadable(data)).startsWith("record ConfigMap shop/quorate-group-db is invalid: data.")
                .contains("data." + key, told, "Restore the record as it was").doesNotContain("\n", "java", "null\"");
    }

    @ParameterizedTest
    @ValueSource(strings = {"schema", "group", "groupUID", "epoch", "owners", "claim", "instances", "avoided",
            "history", "since", "failures", "workloads"})
    void a_record_without_one_of_its_keys_is_unreadable(String key) {
        var data = written();
        data.remove(key);

        assertThat(unreadable(data)).contains("data." + key + " is missing");
    }

    @Test
    void an_empty_config_map_is_no_record() {
        assertThat(unreadable(null)).contains("data.schema is missing");
    }

    /** Whoever may write ConfigMaps could say what has stopped, before there is a record. */
    @Test
    void what_the_operator_did_not_write_is_no_record() {
        client.resource(new ConfigMapBuilder().withNewMetadata().withNamespace("shop").withName("quorate-group-db")
                .endMetadata().withData(written()).build()).create();

        assertThat(records.read(group).value()).asInstanceOf(type(Recorded.Unreadable.class))
                .extracting(Recorded.Unreadable::why).asString().contains("lacks quorate.io/record=group");
    }

    @Test
    void a_huge_value_is_told_in_part() {
        var data = written();
        data.put("history", "x\n".repeat(100_000));

        assertThat(unreadable(data)).contains("data.history is 'x x x", "invalid JSON").hasSizeLessThan(500);
    }

    @Test
    void deep_json_is_unreadable_too() {
        var data = written();
        data.put("instances", "[".repeat(100_000));

        assertThat(unreadable(data)).contains("data.instances");
    }

    private static Map<String, String> written() { return new HashMap<>(GroupFormat.write("db", "group-uid", FULL)); }

    private String unreadable(Map<String, String> data) {
        client.resource(new ConfigMapBuilder().withNewMetadata().withNamespace("shop").withName("quorate-group-db")
                .addToLabels("quorate.io/record", "group").endMetadata().withData(data).build()).create();
        return assertThat(records.read(group).value()).asInstanceOf(type(Recorded.Unreadable.class)).actual().why();
    }

    private ConfigMap map() {
        return client.configMaps().inNamespace("shop").withName("quorate-group-db").get();
    }
}
