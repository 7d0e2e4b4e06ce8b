package io.quorate.agent;

import io.quorate.agent.freeze.PermitStore;
import io.quorate.agent.freeze.PodFreezer;
import io.quorate.agent.host.BootClock;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/**
 * A process of its own beside the agent: it halts what may not run any more, though the agent hangs or has died. It knows
 * nothing else, and does without a library for its log: that would need a good part of its memory.
 */
public final class Guard {

    private static final Duration ROUND = Duration.ofMillis(100);

    private Guard() {}

    /** Arguments: the folder of the permits, and where the control groups are mounted. */
    public static void main(String[] args) throws IOException {
        var said = new ArrayList<String>();
        var brake = new PodFreezer(new PermitStore(Path.of(args[0]), said::add), Path.of(args[1]), BootClock.bootId(),
                BootClock::uptime, said::add);
        var before = List.<String>of();
        while (!Thread.interrupted()) {
            brake.freezeExpired();
            for (var line : said) {
                if (!before.contains(line)) {
                    System.err.println(line);
                }
            }
            before = List.copyOf(said);
            said.clear();
            LockSupport.parkNanos(ROUND.toNanos());
        }
    }
}
