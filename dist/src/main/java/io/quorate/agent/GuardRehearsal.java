package io.quorate.agent;

import io.quorate.agent.host.BootClock;
import io.quorate.wire.Permit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** The training run for the guard's AOT cache. It loads as few classes as possible, because each one adds to the guard's memory. */
final class GuardRehearsal {

    /** Ten checks. The permit expires halfway, so the run includes freezing a cgroup. */
    private static final Duration RUN_TIME = Duration.ofSeconds(1);

    private GuardRehearsal() {}

    /** @param args a scratch directory */
    public static void main(String[] args) throws IOException {
        var permits = Files.createDirectories(Path.of(args[0], "permits"));
        var permit = new Permit("3f0c", 1, BootClock.bootId(), BootClock.uptime().plus(RUN_TIME.dividedBy(2)), false);
        Files.writeString(permits.resolve("8a7d"), permit.format());
        var cgroup = Files.createDirectories(Path.of(args[0], "control-groups", "kubepods", "pod8a7d"));
        Files.writeString(cgroup.resolve("cgroup.freeze"), "0");
        new Thread(GuardRehearsal::haltAfterRunTime).start();
        Guard.main(new String[]{permits.toString(), cgroup.getParent().getParent().toString()});
    }

    private static void haltAfterRunTime() {
        try {
            Thread.sleep(RUN_TIME);
        } catch (InterruptedException _) {
            // The training run ends early.
        }
        // System.exit would load the logging classes.
        Runtime.getRuntime().halt(0);
    }
}
