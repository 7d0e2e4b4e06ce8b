package io.quorate.agent.freeze;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.agent.Guard;
import io.quorate.agent.host.BootClock;
import io.quorate.wire.Permit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Control groups of each version that this kernel has; as root. */
class PodFreezerTest {

    private static final String MOUNTS = "io.quorate.agent.freeze.WritingPod#mounts";
    private static final String BOOT = "boot-1";

    @TempDir
    Path dir;

    private Duration now = Duration.ofMinutes(1);
    private final List<String> said = new ArrayList<>();
    private WritingPod pod;
    private PermitStore permits;
    private PodFreezer brake;

    private void begin(Path mount) throws IOException {
        pod = new WritingPod(mount, dir);
        permits = new PermitStore(dir.resolve("permits"), System.out::println);
        brake = new PodFreezer(permits, pod.root, BOOT, () -> now, said::add);
    }

    @AfterEach
    void end() throws IOException { pod.close(); }

    private void permit(boolean over) throws IOException {
        permits.put(pod.uid, new Permit("3f0c", 7, BOOT, now.plusSeconds(8), over));
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource(MOUNTS)
    void what_may_run_is_left_alone(Path mount) throws IOException {
        begin(mount);
        permit(false);

        brake.freezeExpired();

        pod.assertWriting();
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource(MOUNTS)
    void what_has_lost_its_permit_is_halted_and_goes_on_when_it_has_one_again(Path mount) throws Exception {
        begin(mount);
        permit(false);
        now = now.plusSeconds(8);

        brake.freezeExpired();
        pod.assertFrozen();
        brake.reconcile(permits.readAll());
        pod.assertNotWriting();

        permit(false);
        brake.reconcile(permits.readAll());
        pod.assertWriting();
        assertThat(pod.isAlive()).isTrue();
        assertThat(said).containsExactly("pod " + pod.uid + " is halted: its group has no votes to run here",
                "pod " + pod.uid + " goes on");
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource(MOUNTS)
    void what_somebody_else_thaws_is_halted_again(Path mount) throws Exception {
        begin(mount);
        permits.put(pod.uid, new Permit("3f0c", 7, "an earlier boot", Duration.ofDays(1), false));
        brake.freezeExpired();
        pod.assertFrozen();

        pod.group().thaw();
        pod.assertWriting();
        brake.freezeExpired();

        pod.assertFrozen();
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource(MOUNTS)
    void what_never_may_run_again_is_ended(Path mount) throws IOException {
        begin(mount);
        permit(true);

        Awaitility.await("it has ended").until(() -> {
            brake.freezeExpired();
            return !pod.isAlive();
        });
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource(MOUNTS)
    void a_permit_that_is_taken_back_is_noticed_within_a_second(Path mount) throws Exception {
        begin(mount);
        permit(false);
        brake.freezeExpired();
        permits.put(pod.uid, new Permit("3f0c", 7, BOOT, Duration.ZERO, false));

        now = now.plusSeconds(1);
        brake.freezeExpired();

        pod.assertFrozen();
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource(MOUNTS)
    void whose_permit_is_broken_is_halted(Path mount) throws Exception {
        begin(mount);
        Files.writeString(dir.resolve("permits").resolve(pod.uid), "3f0c 7 boot-1 99999999");

        brake.freezeExpired();

        pod.assertFrozen();
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource(MOUNTS)
    void a_pod_that_is_gone_keeps_nobody_else_running(Path mount) throws Exception {
        begin(mount);
        permits.put("0-gone", new Permit("3f0c", 7, BOOT, Duration.ZERO, false));
        permits.put(pod.uid, new Permit("3f0c", 7, BOOT, Duration.ZERO, false));

        brake.freezeExpired();

        pod.assertFrozen();
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource(MOUNTS)
    void what_else_is_in_the_folder_keeps_nobody_running(Path mount) throws Exception {
        begin(mount);
        permits.put(pod.uid, new Permit("3f0c", 7, BOOT, Duration.ZERO, false));
        Files.createDirectory(dir.resolve("permits").resolve("lost+found"));

        brake.freezeExpired();

        pod.assertFrozen();
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource(MOUNTS)
    void when_the_permits_are_lost_the_last_ones_count(Path mount) throws Exception {
        begin(mount);
        permit(false);
        brake.freezeExpired();
        Files.move(dir.resolve("permits"), dir.resolve("gone"));

        brake.freezeExpired();
        pod.assertWriting();
        now = now.plusSeconds(8);
        brake.freezeExpired();

        pod.assertFrozen();
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource(MOUNTS)
    void guard_halts_it_though_there_is_no_agent(Path mount) throws Exception {
        begin(mount);
        permits.put(pod.uid, new Permit("3f0c", 7, BootClock.bootId(), BootClock.uptime(), false));
        var guard = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-cp",
                System.getProperty("java.class.path"), Guard.class.getName(), dir.resolve("permits").toString(),
                pod.root.toString()).inheritIO().start();
        try {
            pod.assertFrozen();
        } finally {
            guard.destroyForcibly().waitFor();
        }
    }
}
