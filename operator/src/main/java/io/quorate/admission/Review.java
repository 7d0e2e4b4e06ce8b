package io.quorate.admission;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.io.InputStream;
import java.util.Objects;

/** The parts of an {@code admission.k8s.io/v1} AdmissionReview that the webhook reads. */
record Review(Request request) {

    /**
     * The size limit equals the API server's own limit of 3 MiB. The token limit is far above what a real pod needs,
     * and bounds the memory that a crafted request can use.
     */
    private static final StreamReadConstraints LIMITS = StreamReadConstraints.builder().maxDocumentLength(3L << 20)
            .maxTokenCount(200_000).build();
    static final ObjectMapper JSON = JsonMapper
            .builder(JsonFactory.builder().streamReadConstraints(LIMITS).disable(StreamReadFeature.AUTO_CLOSE_SOURCE)
                    .build())
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES).build();

    Review {
        Objects.requireNonNull(request, "The field request is missing");
    }

    record Request(String uid, NewPod object) {

        Request {
            Objects.requireNonNull(uid, "The field request.uid is missing");
            Objects.requireNonNull(object, "The field request.object is missing");
        }
    }

    /** @throws IOException if the body is too large or is not an AdmissionReview of a pod */
    static Review read(InputStream body) throws IOException {
        return JSON.readValue(body, Review.class);
    }

    /**
     * Returns the AdmissionReview response, which always allows the pod and carries the patch.
     *
     * @param addAgentVolume whether the patch also adds the agent's CSI volume
     */
    byte[] respond(boolean addAgentVolume) throws IOException {
        var patch = GatePatch.of(request.object());
        if (addAgentVolume) {
            VotesPatch.addTo(patch, request.object().spec());
        }
        var review = JSON.createObjectNode().put("apiVersion", "admission.k8s.io/v1").put("kind", "AdmissionReview");
        review.putObject("response").put("uid", request.uid()).put("allowed", true).put("patchType", "JSONPatch")
                .put("patch", JSON.writeValueAsBytes(patch));
        return JSON.writeValueAsBytes(review);
    }
}
