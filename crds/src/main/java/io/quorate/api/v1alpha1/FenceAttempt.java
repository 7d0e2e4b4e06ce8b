package io.quorate.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;

/** One use of a fencing method. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@JsonIgnoreProperties(ignoreUnknown = true)
public record FenceAttempt(@JsonPropertyDescription("The name of the FencingMethod.") String method,
        @JsonPropertyDescription("The number of this attempt for its method, starting at 1.") Integer number,
        @JsonPropertyDescription("The time at which the attempt started.") String startTime,
        @JsonPropertyDescription("The time at which the attempt ended. Unset while it is running.") String completionTime,
        @JsonPropertyDescription("Running, Succeeded, Failed, TimedOut or Refused. Refused means that the API server rejected the attempt until its timeout expired.") String result,
        @JsonPropertyDescription("The Job or remediation object that performs the attempt, and what it reports.") String message,
        @JsonPropertyDescription("The UIDs of other NodeFences for the same boot that existed before this attempt started. The result of the attempt also applies to them.") List<String> serves) {

    /** Those beyond have an attempt of their own, or are served by the next. */
    public static final int MOST_SERVED = 256;
}
