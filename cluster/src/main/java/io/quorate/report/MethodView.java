package io.quorate.report;

import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.quorate.api.v1alpha1.FencingMethod;
import io.quorate.api.v1alpha1.FencingMethodStatus;
import io.quorate.core.step.Refusal;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** What is known of a fencing method as its status. */
public final class MethodView {

    private MethodView() {}

    /**
     * @param nodes how many it selects
     * @param trouble why it could not be used now
     * @param hint what to know of it, though it can be used; may be empty
     */
    public static FencingMethodStatus of(FencingMethod method, int nodes, Optional<Refusal> trouble, String hint,
            Instant now) {
        var ready = trouble
                .map(t -> new ConditionBuilder().withStatus("False").withReason(t.reason().name())
                        .withMessage(t.message()))
                .orElseGet(() -> new ConditionBuilder().withStatus("True").withMessage(hint)
                        .withReason(switch (method.getSpec().type()) {
                            case Job, RemediationTemplate -> "TemplateFound";
                            case Person -> "PersonAsked";
                        }))
                .withType("Ready").build();
        var before = Optional.ofNullable(method.getStatus()).map(FencingMethodStatus::conditions).orElse(List.of());
        return new FencingMethodStatus(method.getMetadata().getGeneration(), nodes,
                List.of(Transition.dated(ready, before, now)));
    }
}
