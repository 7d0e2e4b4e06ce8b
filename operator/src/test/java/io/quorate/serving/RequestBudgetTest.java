package io.quorate.serving;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RequestBudgetTest {

    private static final int CAPACITY = 256;

    private final RequestBudget budget = new RequestBudget();
    private final List<String> aborted = new ArrayList<>();

    private RequestBudget.Request begin(String source, String name) {
        var request = budget.begin(() -> aborted.add(name));
        request.setSource(source);
        return request;
    }

    @Test
    void a_flood_from_one_source_displaces_only_its_own_oldest_requests() {
        var agent = begin("10.0.0.1", "agent");

        IntStream.range(0, CAPACITY + 1).forEach(i -> begin("10.9.9.9", "flood-" + i));
        var lateAgent = begin("10.0.0.2", "late agent");

        assertThat(aborted).containsExactly("flood-0", "flood-1", "flood-2");
        assertThat(List.of(agent.release(), lateAgent.release())).containsOnly(true);
    }

    @Test
    void among_equal_sources_the_newcomer_is_refused_until_another_request_ends() {
        var requests = IntStream.range(0, CAPACITY).mapToObj(i -> begin("node-" + i, "agent-" + i)).toList();

        assertThat(begin("other", "refused").release()).isFalse();
        requests.getFirst().release();
        begin("other", "admitted");

        assertThat(aborted).containsExactly("refused");
    }

    @Test
    void body_bytes_count_until_the_request_is_released() {
        var authenticated = begin("10.0.0.1", "authenticated");
        authenticated.release();
        authenticated.charge(RequestBudget.BUDGET_BYTES);
        begin("10.0.0.2", "small");

        begin("10.9.9.9", "large").charge(RequestBudget.BUDGET_BYTES);

        assertThat(aborted).containsExactly("large");
    }
}
