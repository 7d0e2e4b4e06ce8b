package io.quorate.port;

import io.fabric8.kubernetes.api.model.authentication.TokenReviewStatus;

/** Authenticates node agents by their service account tokens. Every call may throw {@link ApiException}. */
public interface AgentApi {

    /**
     * Submits a TokenReview.
     *
     * @param audience the audience that the token must have been issued for
     */
    TokenReviewStatus review(String token, String audience);
}
