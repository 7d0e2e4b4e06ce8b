package io.quorate.admission;

import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingWebhookConfigurationBuilder;
import io.quorate.port.ApiException;
import io.quorate.port.EvictionApi;
import io.quorate.port.ValidatingWebhookApi;
import io.quorate.serving.CaBundleTarget;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The validating admission webhook that makes a drain wait for an owner that can take over. It denies an eviction with HTTP 429, which
 * kubectl and the platforms retry, and which an admission policy cannot return. Unlike a PodDisruptionBudget, it has no effect while
 * the operator is away, and does not conflict with the workload's own budget.
 */
public final class DrainWebhook {
    private static final Logger LOG = LoggerFactory.getLogger(DrainWebhook.class);
    private static final String CONFIGURATION_NAME = "quorate-drain";
    private static final Duration CA_CHECK_INTERVAL = Duration.ofMinutes(1);
    private static final int TOO_MANY_REQUESTS = 429;
    /** Has a code that no client retries. */
    private static final Denial CHECK_DENIAL = new Denial(HttpURLConnection.HTTP_BAD_REQUEST, "BadRequest",
            EvictionApi.CHECK_ANSWER);
    /** The names become part of API paths, and the sender of a request is not authenticated. */
    private static final Pattern NAME = Pattern.compile("[a-z0-9][-.a-z0-9]{0,252}");

    private DrainWebhook() {}

    record EvictionReview(Request request) {
        EvictionReview {
            Objects.requireNonNull(request, "The field request is missing");
        }
    }

    record Request(String uid, String namespace, String name) {
        Request {
            Objects.requireNonNull(uid, "The field request.uid is missing");
            if (!EvictionApi.CHECK_POD.equals(name)
                    && Stream.of(namespace, name).anyMatch(text -> text == null || !NAME.matcher(text).matches())) {
                throw new IllegalArgumentException("The fields request.namespace and request.name must name a pod");
            }
        }
    }

    record Denial(int code, String reason, String message) {}

    /** Says why the eviction of a pod has to wait, if it has to. */
    @FunctionalInterface
    public interface Guard {
        Optional<String> objection(String namespace, String podName);
    }

    public static Webhook of(Guard guard, ValidatingWebhookApi api) {
        return new Webhook("/drain", request -> respond(request, guard), () -> caBundle(api),
                CA_CHECK_INTERVAL);
    }

    private static byte[] respond(InputStream body, Guard guard) throws IOException {
        var request = Review.JSON.readValue(body, EvictionReview.class).request();
        var denial = request.name().equals(EvictionApi.CHECK_POD)
                ? Optional.of(CHECK_DENIAL)
                : objection(guard, request).map(why -> new Denial(TOO_MANY_REQUESTS, "TooManyRequests", why));
        var review = Review.JSON.createObjectNode().put("apiVersion", "admission.k8s.io/v1").put("kind",
                "AdmissionReview");
        var response = review.putObject("response").put("uid", request.uid()).put("allowed", denial.isEmpty());
        denial.ifPresent(status -> response.putPOJO("status", status));
        return Review.JSON.writeValueAsBytes(review);
    }

    private static Optional<String> objection(Guard guard, Request request) {
        try {
            return guard.objection(request.namespace(), request.name());
        } catch (ApiException e) {
            LOG.warn("Allowing the eviction of pod {}/{}, because it cannot be checked: {}", request.namespace(),
                    request.name(), e.getMessage());
            return Optional.empty();
        }
    }

    private static CaBundleTarget.CaBundle caBundle(ValidatingWebhookApi api) {
        var webhook = api.validatingWebhook(CONFIGURATION_NAME)
                .orElseThrow(() -> new IllegalStateException("ValidatingWebhookConfiguration "
                        + CONFIGURATION_NAME
                        + " is missing, so drains do not wait for an owner that can take over. Install the chart again"));
        return Webhook.caBundleOf(webhook.getWebhooks().getFirst().getClientConfig(),
                bundle -> api.update(new ValidatingWebhookConfigurationBuilder(webhook).editFirstWebhook()
                        .editClientConfig().withCaBundle(bundle)
                        .endClientConfig().endWebhook().build()));
    }
}
