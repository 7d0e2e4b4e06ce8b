package io.quorate.port;

import io.fabric8.kubernetes.api.model.authentication.TokenReviewStatus;
import java.util.Map;
import java.util.Optional;

/** Authenticates node agents by their service account tokens. Every call may throw {@link ApiException}. */
public interface AgentApi {

    /**
     * Submits a TokenReview.
     *
     * @param audience the audience that the token must have been issued for
     */
    TokenReviewStatus review(String token, String audience);

    /** Returns the public keys with which the API server verifies service account tokens, as a JSON Web Key Set. */
    Optional<String> tokenKeys();

    /** Returns the node of each pod of the operator's namespace that has this service account and is not being deleted, by the pod's UID. */
    Map<String, String> nodesOfPods(String serviceAccount);
}
