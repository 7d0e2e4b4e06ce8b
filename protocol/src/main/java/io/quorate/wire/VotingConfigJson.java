package io.quorate.wire;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import io.quorate.core.voting.LeaseTiming;
import io.quorate.core.voting.Member;
import io.quorate.core.voting.VotingConfig;
import io.quorate.json.Field;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The JSON form of a {@link VotingConfig}, with times in milliseconds. The keys must not change.
 *
 * @param watchdog null without a watchdog. Versions up to 0.2.0 drop the key, so a config that they confirm or record promises no reset
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record VotingConfigJson(long epoch, List<Member> voters, long hold, long lock, Long watchdog) {

    public static VotingConfigJson of(VotingConfig config) {
        return new VotingConfigJson(config.epoch(), config.voters(), config.timing().hold().toMillis(),
                config.timing().lock().toMillis(), config.timing().watchdog().map(Duration::toMillis).orElse(null));
    }

    /** @throws IllegalArgumentException if the voters or the timing are invalid */
    public VotingConfig toConfig() {
        Field.present("voters", voters).forEach(voter -> Field.present("node", voter.node()));
        return new VotingConfig(epoch, voters, new LeaseTiming(Duration.ofMillis(hold), Duration.ofMillis(lock),
                Optional.ofNullable(watchdog).map(Duration::ofMillis)));
    }
}
