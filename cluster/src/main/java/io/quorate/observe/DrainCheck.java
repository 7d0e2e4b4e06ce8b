package io.quorate.observe;

import static io.quorate.core.report.ConditionType.DrainProtected;

import io.quorate.core.reason.Reason;
import io.quorate.core.report.Report.Condition;
import io.quorate.port.ApiException;
import io.quorate.port.EvictionApi;
import java.net.HttpURLConnection;

/**
 * Verifies that the API server reaches the drain webhook, which fails open. It requests the eviction of a pod that cannot exist. The API
 * server calls admission webhooks before it looks up the pod, so it answers with the webhook's denial, or else with NotFound.
 */
public final class DrainCheck {

    public static final Condition REACHABLE = DrainProtected.yes(Reason.DrainWebhookReachable,
            "The API server reaches the drain webhook, so a drain waits while no other owner can take over.");
    public static final Condition UNREACHABLE = DrainProtected.no(Reason.DrainWebhookUnreachable,
            "Drains are not protected, because the API server does not reach the operator's drain webhook."
                    + " Allow TCP port 10250 from the API servers to the operator's pods in firewalls and NetworkPolicies,"
                    + " and check that the ValidatingWebhookConfiguration quorate-drain exists and has a caBundle."
                    + " If you cannot open the port, set the chart value admission.drainProtection=false.");
    public static final Condition DISABLED = DrainProtected.no(Reason.DrainWebhookDisabled,
            "Drains are not protected, because the drain webhook is disabled."
                    + " To enable it, set the chart value admission.drainProtection=true.");
    public static final Condition PENDING = unverified("the operator has not verified its drain webhook yet");

    private final EvictionApi api;

    public DrainCheck(EvictionApi api) { this.api = api; }

    /**
     * Makes one request, and returns its result as the condition {@code DrainProtected}.
     *
     * @throws ApiException if the API server itself is unavailable, which says nothing about the webhook
     */
    public Condition run(String namespace) {
        try {
            api.evictDryRun(namespace, EvictionApi.CHECK_POD);
            return UNREACHABLE;
        } catch (ApiException e) {
            if (e.code() == 0 || e.code() > HttpURLConnection.HTTP_INTERNAL_ERROR) {
                throw e;
            }
            if (e.getMessage().contains(EvictionApi.CHECK_ANSWER)) {
                return REACHABLE;
            }
            // A denial by another webhook hides the answer of this one.
            return e.code() == HttpURLConnection.HTTP_NOT_FOUND && !e.getMessage().contains("admission webhook")
                    ? UNREACHABLE
                    : unverified("the dry run of an eviction that verifies the drain webhook was rejected: "
                            + e.getMessage());
        }
    }

    private static Condition unverified(String why) {
        return DrainProtected.unknown(Reason.DrainWebhookUnverified,
                "Drains may not be protected, because " + why + ".");
    }
}
