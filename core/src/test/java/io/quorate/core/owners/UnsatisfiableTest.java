package io.quorate.core.owners;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Given;
import org.junit.jupiter.api.Test;

class UnsatisfiableTest {

    @Test
    void groups_that_wait_for_each_other_never_start() {
        assertThat(why("[start after shop/a]", "ready on n2; same node as shop/b", "idle; start after shop/orders-db"))
                .isEqualTo(
                        "The group can never start because its constraints form a cycle:"
                                + " shop/orders-db waits for shop/a waits for shop/b waits for"
                                + " shop/orders-db. Remove one of these constraints from spec.constraints.");
    }

    @Test
    void groups_that_must_be_together_may_not_refuse_each_other() {
        assertThat(why("[same node as shop/a, apart from shop/b]", "ready on n2; same node as shop/b", "idle"))
                .isEqualTo("The group must run on the same node as shop/a and shop/b, but shop/orders-db must not"
                        + " share a node with shop/b. Remove one of these constraints from spec.constraints.");
        assertThat(why("[same node as shop/a]", "ready on n2; apart from shop/orders-db", "idle"))
                .contains("shop/a must not share a node with shop/orders-db");
        assertThat(why("[same node as shop/a, same node as shop/b]", "idle; apart from shop/b", "idle"))
                .contains("shop/a must not share a node with shop/b");
    }

    @Test
    void what_is_only_preferred_contradicts_nothing() {
        assertThat(why("[prefers same node as shop/a]", "ready on n2; apart from shop/orders-db", "idle")).isEmpty();
        assertThat(why("[same node as shop/a]", "ready on n2; prefers apart from shop/orders-db", "idle")).isEmpty();
    }

    @Test
    void groups_that_must_be_together_need_an_owner_in_common() {
        assertThat(why("[same node as shop/a]", "ready on n3; owners n3 and n4", "idle")).isEqualTo(
                "The group must run on the same node as shop/a, but these groups have no"
                        + " owner in common. Add a common node to spec.nodes of each group.");
        assertThat(why("[same node as shop/a]", "ready on n3; owners n3 and n2", "idle")).isEmpty();
        assertThat(why("[same node as shop/gone]", "idle", "idle")).isEmpty();
    }

    private static String why(String constraints, String a, String b) {
        return Unsatisfiable.why(Given.of("""
                group: {nodes: [n1, n2], constraints: %s}
                groups: {shop/a: "%s", shop/b: "%s"}
                """.formatted(constraints, a, b))).orElse("");
    }
}
