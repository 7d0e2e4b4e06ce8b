package io.quorate.e2e.soak;

import io.fabric8.kubernetes.client.Config;
import io.quorate.QuorateOperator;
import io.quorate.config.Settings;
import io.quorate.observe.workload.SharedVolumes;
import io.quorate.port.client.Connection;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/** An operator in a process of its own that goes by a clock that is wrong; it ends when it does not lead any more. */
final class WrongClock {

    private WrongClock() {}

    /** Takes the operator's namespace, the one that it looks after, and by how many seconds it is ahead. */
    public static void main(String[] args) throws InterruptedException {
        var settings = new Settings(args[0], Set.of(args[1]), Optional.of("quorate"), Soak.DOWN_AFTER, Soak.DELAY, 30,
                Set.of("kubelet", "kwok"), SharedVolumes.DEFAULT, false);
        var clock = Clock.offset(Clock.systemUTC(), Duration.ofSeconds(Long.parseLong(args[2])));
        try (var client = Connection.to(Config.autoConfigure(null)).build();
                var operator = new QuorateOperator(client, settings, clock, Optional.empty())) {
            operator.start();
            operator.awaitEnd();
        }
        System.exit(0);
    }
}
