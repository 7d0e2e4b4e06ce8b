package io.quorate.agent;

import io.quorate.agent.host.BootClock;
import io.quorate.agent.host.Host;
import io.quorate.agent.watchdog.WatchdogGuard;
import io.quorate.log.MinimalLog;
import io.quorate.wire.Permit;
import io.quorate.wire.Watch;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/**
 * The training run for the guard's AOT cache. It loads as few classes as possible, because each one adds to the guard's memory. It
 * includes the watchdog, whose native calls would otherwise cost more memory, and delay the first feed after a restart.
 */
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
        startWatchdog(Path.of(args[0]), permits, permit);
        new Thread(GuardRehearsal::haltAfterRunTime).start();
        Guard.main(new String[]{permits.toString(), cgroup.getParent().getParent().toString()});
    }

    /** The node's files are all in the scratch directory. Its device is a regular file, which the guard rejects after one system call. */
    private static void startWatchdog(Path scratch, Path permits, Permit permit) throws IOException {
        var timeout = Duration.ofSeconds(5);
        var mountPoint = Files
                .createDirectories(scratch.resolve("kubelet/pods/8a7d/volumes/kubernetes.io~csi/data/mount"));
        var mounts = "1 1 252:0 / " + mountPoint.toString().replace(" ", "\\040") + " rw - ext4 /dev/data rw\n";
        write(scratch.resolve("proc/1/mountinfo"), mounts);
        write(scratch.resolve("proc/self/mountinfo"), mounts);
        write(scratch.resolve("proc/1/root/proc/sys/kernel/random/boot_id"), permit.bootId());
        write(scratch.resolve("proc/1/root/device"), "");
        write(scratch.resolve("watchdog/watches/8a7d"), new Watch(permit, timeout, false).format());
        var settings = new WatchdogGuard.Settings(scratch.resolve("watchdog"), scratch.resolve("kubelet"),
                scratch.resolve("proc"),
                Path.of("/device"), timeout);
        var silent = new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
        new WatchdogGuard(settings, permits, Host.current(scratch.resolve("control-groups")),
                MinimalLog.from(Map.of(), silent)).start();
    }

    private static void write(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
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
