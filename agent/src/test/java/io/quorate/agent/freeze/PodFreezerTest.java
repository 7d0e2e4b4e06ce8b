package io.quorate.agent.freeze;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.agent.Guard;
import io.quorate.agent.host.BootClock;
import io.quorate.agent.host.Host;
import io.quorate.wire.Permit;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs against a {@link FakePod}. {@link PodFreezerKernelTest} repeats these tests with real cgroups. */
class PodFreezerTest {

    private static final String BOOT = "boot-1";

    @TempDir
    Path dir;

    private Duration now = Duration.ofMinutes(1);
    private final List<String> messages = new ArrayList<>();
    private boolean clockFails;
    private TestPod pod;
    private PermitStore permits;
    private PodFreezer freezer;

    @BeforeEach
    void createFreezer() throws IOException {
        pod = createPod(dir);
        permits = new PermitStore(dir.resolve("permits"), System.out::println);
        freezer = new PodFreezer(permits, host(pod.cgroupRoot()), messages::add, messages::add);
    }

    TestPod createPod(Path scratch) throws IOException { return new FakePod(scratch); }

    @AfterEach
    void removePod() throws IOException { pod.close(); }

    private Host host(Path cgroupRoot) { return new Host(cgroupRoot, BOOT, this::uptime); }

    private Duration uptime() {
        if (clockFails) {
            throw new UncheckedIOException(new IOException("read failed"));
        }
        return now;
    }

    private void grantPermit(boolean revoked) throws IOException {
        permits.put(pod.uid(), new Permit("3f0c", 7, BOOT, now.plusSeconds(8), revoked));
    }

    @Test
    void a_pod_with_a_valid_permit_keeps_running() throws IOException {
        grantPermit(false);

        freezer.freezeExpired();

        pod.assertWriting();
    }

    @Test
    void an_expired_permit_freezes_the_cgroup_and_a_renewal_thaws_it() throws Exception {
        grantPermit(false);
        now = now.plusSeconds(8);

        freezer.freezeExpired();
        pod.assertFrozen();
        freezer.reconcile(permits.readAll());
        pod.assertNotWriting();

        grantPermit(false);
        freezer.reconcile(permits.readAll());
        pod.assertWriting();
        assertThat(pod.isAlive()).isTrue();
        assertThat(messages).containsExactly("Froze the cgroup of pod " + pod.uid()
                + " because it has no valid permit; it resumes if its group regains a majority of votes on this node",
                "Thawed the cgroup of pod " + pod.uid() + " because its permit is valid again");
    }

    @Test
    void a_permit_from_an_earlier_boot_freezes_the_cgroup_even_after_an_external_thaw() throws Exception {
        permits.put(pod.uid(), new Permit("3f0c", 7, "boot-0", Duration.ofDays(1), false));
        freezer.freezeExpired();
        pod.assertFrozen();

        pod.cgroup().thaw();
        pod.assertWriting();
        freezer.freezeExpired();

        pod.assertFrozen();
    }

    @Test
    void a_revoked_permit_kills_the_pod() throws IOException {
        grantPermit(true);

        Awaitility.await("the pod is killed").until(() -> {
            freezer.freezeExpired();
            return !pod.isAlive();
        });
    }

    @Test
    void a_shortened_permit_is_noticed_within_a_second() throws Exception {
        grantPermit(false);
        freezer.freezeExpired();
        permits.put(pod.uid(), new Permit("3f0c", 7, BOOT, Duration.ZERO, false));

        now = now.plusSeconds(1);
        freezer.freezeExpired();

        pod.assertFrozen();
    }

    @Test
    void a_malformed_permit_freezes_the_cgroup() throws Exception {
        Files.writeString(dir.resolve("permits").resolve(pod.uid()), "3f0c 7 boot-1 99999999");

        freezer.freezeExpired();

        pod.assertFrozen();
    }

    @Test
    void a_pod_without_a_cgroup_does_not_affect_other_pods() throws Exception {
        permits.put("0-gone", new Permit("3f0c", 7, BOOT, Duration.ZERO, false));
        permits.put(pod.uid(), new Permit("3f0c", 7, BOOT, Duration.ZERO, false));

        freezer.freezeExpired();

        pod.assertFrozen();
    }

    @Test
    void an_unreadable_directory_entry_does_not_affect_other_pods() throws Exception {
        permits.put(pod.uid(), new Permit("3f0c", 7, BOOT, Duration.ZERO, false));
        Files.createDirectory(dir.resolve("permits").resolve("lost+found"));

        freezer.freezeExpired();

        pod.assertFrozen();
    }

    @Test
    void the_last_permits_apply_when_the_directory_is_lost() throws Exception {
        grantPermit(false);
        freezer.freezeExpired();
        Files.move(dir.resolve("permits"), dir.resolve("gone"));

        freezer.freezeExpired();
        pod.assertWriting();
        now = now.plusSeconds(8);
        freezer.freezeExpired();

        pod.assertFrozen();
    }

    @Test
    void the_guard_process_freezes_the_cgroup_without_an_agent_even_after_sigterm() throws Exception {
        permits.put(pod.uid(), new Permit("3f0c", 7, BootClock.bootId(), BootClock.uptime(), false));
        var log = dir.resolve("guard.log");
        var guard = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-cp",
                System.getProperty("java.class.path"), Guard.class.getName(), dir.resolve("permits").toString(),
                pod.cgroupRoot().toString()).redirectError(log.toFile()).start();
        try {
            Awaitility.await("the guard logs the freeze").atMost(Duration.ofMinutes(1))
                    .until(() -> Files.readString(log).contains("WARN Froze the cgroup of pod " + pod.uid()));
            pod.assertFrozen();

            guard.toHandle().destroy();
            for (var check = 0; check < 5; check++) {
                pod.cgroup().thaw();
                Awaitility.await("the guard freezes the cgroup again after SIGTERM")
                        .until(pod.cgroup()::isFreezeRequested);
            }
            permits.put(pod.uid(), new Permit("3f0c", 7, BootClock.bootId(), Permit.UNLIMITED, false));
            assertThat(guard.onExit()).as("the guard exits once it freezes nothing")
                    .succeedsWithin(Duration.ofMinutes(1));
        } finally {
            guard.destroyForcibly().waitFor();
        }
    }

    @Test
    void an_unreadable_clock_freezes_the_cgroup() throws Exception {
        grantPermit(false);
        freezer.freezeExpired();

        clockFails = true;
        freezer.freezeExpired();

        pod.assertFrozen();
        assertThat(messages).anySatisfy(message -> assertThat(message)
                .startsWith("Cannot read /proc/uptime; treating the permit of pod " + pod.uid() + " as expired"));
    }

    @Test
    void a_cached_permit_that_expires_between_two_refreshes_freezes_the_cgroup_at_once() throws Exception {
        permits.put(pod.uid(), new Permit("3f0c", 7, BOOT, now.plusMillis(100), false));
        freezer.freezeExpired();

        now = now.plusMillis(100);
        freezer.freezeExpired();

        pod.assertFrozen();
    }

    @Test
    void the_agent_freezes_the_cgroup_without_the_guard_and_does_not_thaw_it_without_a_permit() throws Exception {
        grantPermit(false);
        now = now.plusSeconds(8);

        freezer.reconcile(permits.readAll());
        pod.assertFrozen();
        freezer.reconcile(permits.readAll());

        pod.assertFrozen();
        assertThat(pod.isAlive()).isTrue();
        assertThat(messages).singleElement().asString().startsWith("Froze the cgroup");
    }

    /** The agent of 0.1.0 thaws only the pod's cgroup, and takes over from this guard in a rollback. */
    @Test
    void the_guard_thaws_the_containers_but_not_the_pod_when_the_permit_is_valid_again() throws IOException {
        var podCgroup = Files.createDirectories(dir.resolve("other/kubepods/pod8a"));
        var podFile = Files.createFile(podCgroup.resolve("cgroup.freeze"));
        var containerFile = Files.createFile(Files.createDirectory(podCgroup.resolve("app")).resolve("cgroup.freeze"));
        Files.writeString(containerFile.resolveSibling("cgroup.events"), "populated 1\n");
        var guard = new PodFreezer(permits, host(dir.resolve("other")), messages::add, messages::add);
        permits.put("8a", new Permit("3f0c", 7, BOOT, Duration.ZERO, false));
        guard.freezeExpired();
        assertThat(containerFile).hasContent("1");

        permits.put("8a", new Permit("3f0c", 7, BOOT, now.plusSeconds(8), false));
        guard.freezeExpired();

        assertThat(containerFile).hasContent("0");
        assertThat(podFile).hasContent("1");
    }
}
