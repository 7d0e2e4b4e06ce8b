package io.quorate.reconcile;

import io.quorate.core.Plan;
import io.quorate.core.report.ConditionType;
import io.quorate.core.report.Report;
import io.quorate.observe.Observation;
import io.quorate.port.ApiException;
import io.quorate.port.cache.CachingApi;
import java.util.Optional;

/**
 * A plan, and the observation that it was computed from.
 *
 * @param api made the observation. Apply the plan's steps and write the status through it, so that the next plan sees them
 * @param readError the error of a read that was replaced by a cautious default
 */
public record Evaluation(Observation observation, Plan plan, CachingApi api, Optional<ApiException> readError) {

    boolean isCached() { return api.mode().isCached(); }

    boolean isReady() { return plan.report().condition(ConditionType.Ready).answer() == Report.Answer.TRUE; }
}
