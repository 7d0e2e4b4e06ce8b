package io.quorate.core.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Given;
import io.quorate.core.owners.Situation;
import io.quorate.core.reason.Reason;
import io.quorate.core.record.Claim;
import io.quorate.core.record.Decision;
import io.quorate.core.record.GroupRecord;
import org.junit.jupiter.api.Test;

class HistoryTest {
    @Test
    void changes_of_voters_do_not_displace_a_failover() {
        var state = Given.of(
                "group: {nodes: [n1, n2, n3]}\nrecord: {epoch: 1, claim: held n1, history: [1 from n2 to n1 because NodeSilent 10s ago]}");
        var situation = Situation.of(state);
        var record = situation.record();
        for (var epoch = 2; epoch <= 100; epoch++) {
            record = record.decided(
                    new Claim(epoch, "n1", Given.machine("n1"), Claim.State.HELD, Given.NOW,
                            Reason.VotersChanged.name()),
                    new Decision(epoch, Given.NOW, Decision.Action.Adopt, "n1", "n1", Reason.VotersChanged.name(), "",
                            Decision.Times.NONE));
        }

        assertThat(record.history()).hasSize(GroupRecord.HISTORY).extracting(Decision::epoch).startsWith(100L, 99L)
                .endsWith(1L);
        assertThat(Report.of(situation.with(record)).history()).extracting(Decision::epoch).containsExactly(100L, 1L);
    }
}
