package io.quorate.port;

import io.fabric8.kubernetes.api.model.authentication.TokenReviewStatus;

/** Who shows a token. Every call may throw {@link ApiException}. */
public interface AgentApi {

    /** @param audience that the token has to be for */
    TokenReviewStatus review(String token, String audience);
}
