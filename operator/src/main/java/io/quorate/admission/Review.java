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

/** What an API server asks about a new pod: an AdmissionReview of {@code admission.k8s.io/v1}. */
record Review(Request request) {

    /** As much as an API server takes itself, and what only a request made for that purpose is made of. */
    private static final StreamReadConstraints LIMITS = StreamReadConstraints.builder().maxDocumentLength(3L << 20)
            .maxTokenCount(200_000).build();
    private static final ObjectMapper JSON = JsonMapper
            .builder(JsonFactory.builder().streamReadConstraints(LIMITS).disable(StreamReadFeature.AUTO_CLOSE_SOURCE)
                    .build())
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES).build();

    Review {
        Objects.requireNonNull(request, "no request");
    }

    record Request(String uid, NewPod object) {

        Request {
            Objects.requireNonNull(uid, "no request.uid");
            Objects.requireNonNull(object, "no request.object");
        }
    }

    /** @throws IOException if it is too large, or no AdmissionReview of a pod */
    static Review read(InputStream question) throws IOException {
        return JSON.readValue(question, Review.class);
    }

    /**
     * The pod is let in, behind the gate.
     *
     * @param votes whether its node's agent is to be asked, too
     */
    byte[] respond(boolean votes) throws IOException {
        var patch = GatePatch.of(request.object());
        if (votes) {
            VotesPatch.addTo(patch, request.object().spec());
        }
        var answer = JSON.createObjectNode().put("apiVersion", "admission.k8s.io/v1").put("kind", "AdmissionReview");
        answer.putObject("response").put("uid", request.uid()).put("allowed", true).put("patchType", "JSONPatch")
                .put("patch", JSON.writeValueAsBytes(patch));
        return JSON.writeValueAsBytes(answer);
    }
}
