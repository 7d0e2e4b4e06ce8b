package io.quorate.agent;

import io.quorate.agent.host.BootClock;
import io.quorate.wire.Permit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** What a node's guard does. While it runs Java notes what to keep in the guard's AOT cache: the less, the smaller the guard. */
final class GuardRehearsal {

    /** Ten rounds; in the second half the pod is halted. */
    private static final Duration LONG_ENOUGH = Duration.ofSeconds(1);

    private GuardRehearsal() {}

    /** Argument: a folder for it. */
    public static void main(String[] args) throws IOException {
        var permits = Files.createDirectories(Path.of(args[0], "permits"));
        var permit = new Permit("3f0c", 1, BootClock.bootId(), BootClock.uptime().plus(LONG_ENOUGH.dividedBy(2)), false);
        Files.writeString(permits.resolve("8a7d"), permit.format());
        var group = Files.createDirectories(Path.of(args[0], "control-groups", "pod8a7d"));
        Files.writeString(group.resolve("cgroup.freeze"), "0");
        new Thread(GuardRehearsal::end).start();
        Guard.main(new String[]{permits.toString(), group.getParent().toString()});
    }

    private static void end() {
        try {
            Thread.sleep(LONG_ENOUGH);
        } catch (InterruptedException _) {
            // It ends a little earlier.
        }
        // An exit would load what logs it.
        Runtime.getRuntime().halt(0);
    }
}
