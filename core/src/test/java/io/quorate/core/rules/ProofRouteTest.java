package io.quorate.core.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Given;
import io.quorate.core.owners.Situation;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProofRouteTest {

    private static Situation situation(String node, String pod, String agents, String evidence) {
        return Situation.of(Given.of("""
                group: {nodes: [n1, n2, n3], accepts: [%s]}
                nodes: {n1: "%s"}
                record: {epoch: 1, claim: held n1, instances: [db-0 on n1], votes: [db-0]}
                pods: {db-0: "on n1, held, epoch 1, %s"}
                agents: [%s]
                """.formatted(evidence, node, pod, agents)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            online                                                    | deleted        | lease held                   | NodeFenced   | [KUBELET]
            online                                                    | deleted 5m ago | lease held                   | NodeFenced   | []
            online, fenceable                                         | deleted 5m ago | lease held                   | NodeFenced   | [FENCE]
            online                                                    | ready          | apart n1, free, voteless 60s | NodeFenced   | [KUBELET]
            online                                                    | ready          | apart n1, free               | NodeFenced   | []
            online, up for 5s                                         | ready          | apart n1, free, voteless 60s | NodeFenced   | []
            online, another machine, registered anew                  | ready          | lease held                   | NodeDeleted  | [REPLACEMENT]
            not-ready 25s                                             | ready          | lease held                   | SelfFenced   | [IMPAIRED_KUBELET]
            silent 60s                                                | ready          | lease held, revocable        | SelfFenced   | [REVOCATION]
            silent 60s                                                | ready          | lease held                   | SelfFenced   | []
            silent 60s                                                | ready          | free                         | SelfFenced   | [SEAL]
            silent 60s                                                | ready          | connecting                   | SelfFenced   | [CONNECTING_VOTERS]
            silent 60s                                                | ready          | free                         | Unfenced     | [UNFENCED]
            silent 60s                                                | ready          | free                         | NodeDeleted  | []
            missing                                                   | ready          | free                         | NodeDeleted  | [NODE_DELETION]
            silent 60s, fenceable                                     | ready          | free                         | NodeFenced   | [FENCE]
            silent 60s, fenceable, another machine                    | ready          | free                         | NodeFenced   | []
            silent 60s, fenceable by a person                         | ready          | free                         | NodeFenced   | [MANUAL_FENCE]
            silent 60s, fenceable, fence failed of boot 1 covers db-0 | deleted        | free                         | NodeFenced   | [MANUAL_FENCE]
            silent 60s, out-of-service                                | ready          | free                         | OutOfService | [DECLARATION]
            silent 60s, fence attested of boot 1 covers db-0          | ready          | free                         | Attested     | [DECLARATION]
            silent 60s, fence attested of boot 2 covers db-0          | ready          | free                         | Attested     | []
            silent 60s, fence attested of boot 1 covers web-0         | ready          | free                         | Attested     | []
            """)
    void the_open_routes_follow_from_node_pod_votes_and_accepted_evidence(String node, String pod, String agents,
            String evidence, String routes) {
        var s = situation(node, pod, agents, evidence);

        assertThat(StopOutlook.of(s, s.record().unsettled().getFirst()).routes()).hasToString(routes);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            fenceable             | revocable | SelfFenced, NodeFenced | [REVOCATION, SEAL, FENCE]
            fenceable by a person | there     | SelfFenced, NodeFenced | [SEAL]
            fenceable             | absent n3 | SelfFenced             | []
            online                | there     | Unfenced, NodeDeleted  | [UNFENCED, NODE_DELETION]
            online                | there     | Attested, OutOfService | []
            """)
    void a_loss_is_covered_only_by_routes_that_need_no_person(String node, String agents, String evidence,
            String routes) {
        var s = situation(node, "ready", agents, evidence);

        assertThat(StopOutlook.ifLost(s, s.state().node("n1")).routes()).hasToString(routes);
    }
}
