package io.quorate.agent.watchdog;

import io.quorate.agent.freeze.FakePod;
import io.quorate.agent.freeze.PermitStore;
import io.quorate.agent.host.Host;
import io.quorate.agent.volumes.FakeKubelet;
import io.quorate.wire.Permit;
import io.quorate.wire.Watch;
import io.quorate.wire.WatchStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** The guard's watchdog with a clock that the test advances, a device that records its calls, and a pod whose cgroup is regular files. */
abstract class GuardFixture {

    static final Duration TIMEOUT = Duration.ofSeconds(5);
    static final Duration HOLD = Duration.ofSeconds(6);
    static final String BOOT = "boot-of-the-kubelet";

    /** Remembers what has last happened to the timer. */
    static final class Device implements WatchdogDevice {

        final List<String> calls = new ArrayList<>();
        Optional<String> problem = Optional.empty();
        Runnable duringFeed = () -> {};

        @Override
        public void feed(Duration timeout) throws IOException {
            if (problem.isPresent()) {
                throw new IOException(problem.get());
            }
            duringFeed.run();
            calls.add("feed " + timeout.toSeconds());
        }

        @Override
        public void disarm() { calls.add("disarm"); }

        @Override
        public void handOver() { calls.add("hand over"); }
    }

    @TempDir
    Path dir;

    Duration now = Duration.ofSeconds(100);
    final Device device = new Device();
    final List<String> errors = new ArrayList<>();
    final List<GroupFlush> flushes = new ArrayList<>();
    final List<String> flushedDevices = new ArrayList<>();
    GroupFlush.FileSystems fileSystems = mount -> flushedDevices.add(mount.device());
    WatchFiles files;
    PermitStore permits;
    FakeKubelet kubelet;
    FakePod pod;
    WatchdogFeeder feeder;
    VolumeTracker tracker;

    @BeforeEach
    void createNode() throws IOException {
        files = new WatchFiles(dir.resolve("watchdog"));
        permits = new PermitStore(dir.resolve("permits"), errors::add);
        kubelet = new FakeKubelet(dir);
        pod = new FakePod(dir);
        startGuard(BOOT);
    }

    void startGuard(String bootId) throws IOException {
        var host = new Host(pod.cgroupRoot(), "boot", () -> now);
        var ledger = new WatchLedger(files, bootId);
        var processes = new PodProcesses(permits, pod.cgroupRoot());
        feeder = new WatchdogFeeder(ledger, files, device, TIMEOUT, host, errors::add);
        tracker = new VolumeTracker(ledger, kubelet.scanner(), processes, host,
                pods -> flushes.add(
                        new GroupFlush(pods, ledger, kubelet.scanner(), processes, mount -> fileSystems.flush(mount))),
                errors::add);
    }

    Permit permit() { return new Permit("group", 7, "boot", now.plus(HOLD), false); }

    void watch(String podUid, Watch watch) throws IOException { files.watches.put(podUid, watch.format()); }

    void renew(String podUid) throws IOException { watch(podUid, new Watch(permit(), TIMEOUT, false)); }

    /** Arms the watchdog for the pod, which then starts with this volume. */
    void start(FakePod started, String fileSystem) throws IOException {
        renew(started.uid());
        var _ = check();
        kubelet.mount(kubelet.volume(started.uid(), "data"), fileSystem);
        permits.put(started.uid(), permit());
        var _ = check();
    }

    /** Lets the watch expire, and the freezer kill the pod. */
    void loseVotes() throws IOException {
        now = now.plus(HOLD);
        var _ = check();
        pod.kill();
    }

    /** Runs each of the guard's checks once, and returns the calls of the device. */
    List<String> check() throws IOException {
        device.calls.clear();
        feeder.check();
        tracker.check();
        return List.copyOf(device.calls);
    }

    WatchStatus status(String podUid) throws IOException { return files.readStatuses().get(podUid).orElseThrow(); }

    boolean isRevoked(FakePod other) throws IOException {
        return permits.readAll().get(other.uid()).orElseThrow().revoked();
    }
}
