package io.quorate.wire;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import io.quorate.core.voting.LeaseTiming;
import io.quorate.core.voting.Member;
import io.quorate.core.voting.VotingConfig;
import java.time.Duration;
import java.util.List;

/** A {@link VotingConfig} as it is written down. Times are in milliseconds. */
@JsonIgnoreProperties(ignoreUnknown = true)
public record VotingConfigJson(long epoch, List<Member> voters, long hold, long lock) {

    public static VotingConfigJson of(VotingConfig licence) {
        return new VotingConfigJson(licence.epoch(), licence.voters(), licence.timing().hold().toMillis(),
                licence.timing().lock().toMillis());
    }

    /** @throws IllegalArgumentException if nobody could live by it */
    public VotingConfig toConfig() {
        return new VotingConfig(epoch, voters, new LeaseTiming(Duration.ofMillis(hold), Duration.ofMillis(lock)));
    }
}
