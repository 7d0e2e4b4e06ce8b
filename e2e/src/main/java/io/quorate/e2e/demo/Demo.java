package io.quorate.e2e.demo;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.quorate.e2e.bench.Bench;
import io.quorate.e2e.bench.DatabaseCluster;
import io.quorate.e2e.bench.FailureSchedule;
import io.quorate.e2e.bench.Layout;
import io.quorate.e2e.bench.OutageBench;
import io.quorate.e2e.bench.OutageFile;
import io.quorate.e2e.bench.PeerBench;
import io.quorate.e2e.binaries.Binaries;
import io.quorate.e2e.cluster.ControlPlane;
import io.quorate.e2e.cluster.NodeNetwork;
import io.quorate.e2e.cluster.NodePrograms;
import io.quorate.e2e.narrate.DemoStory;
import io.quorate.e2e.narrate.Timeline;
import io.quorate.e2e.process.Scratch;
import io.quorate.e2e.process.Unmet;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.ToIntFunction;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;

/**
 * {@code e2e/demo}: the patent's nine-node cluster on a real Kubernetes API, or three nodes that really run containers; and
 * {@code e2e/bench}. The scripts check what is needed.
 */
public final class Demo {

    private static final long LONGEST_END = 20_000;
    private static final long LOOK_NANOS = 1_000_000_000;
    private static final String SCRIPT = System.getProperty("quorate.script", "e2e/demo");

    private final Timeline timeline;
    private final boolean keep;
    private final boolean real;
    private final List<Bench.Size> benchmarks;
    private final List<FailureSchedule> outages;
    private final OutageFile outageFile = new OutageFile(
            Optional.ofNullable(System.getProperty("quorate.json")).map(Path::of));
    private final Optional<PeerBench.Selection> peers;

    private final PrintStream err;

    private volatile boolean signalled;
    private boolean logsWanted;
    private String logs = "";

    Demo(Timeline timeline, List<String> words, PrintStream err) {
        this.timeline = timeline;
        this.err = err;
        keep = words.contains("--keep");
        real = words.contains("--real-nodes");
        benchmarks = Bench.Size.parse(words);
        outages = FailureSchedule.parse(words);
        peers = PeerBench.Selection.parse(words);
    }

    /** Plays, and ends the process with the exit code. */
    public static void main(String[] args) {
        Logger.getLogger("").setLevel(Level.SEVERE);
        var begun = Instant.ofEpochSecond(Long.getLong("quorate.begun", Instant.now().getEpochSecond()));
        var demo = new Demo(Timeline.ofConsole(begun), List.of(args), System.err);
        var ending = new Thread(demo.ending(Thread.currentThread()), "ending");
        Runtime.getRuntime().addShutdownHook(ending);
        var code = demo.run(demo::play);
        try {
            Runtime.getRuntime().removeShutdownHook(ending);
        } catch (IllegalStateException e) {
            return; // A signal is ending this process, and waits for this thread.
        }
        System.exit(code);
    }

    /** Ctrl-C interrupts the story, which then cleans up. Should it hang, its processes still end with this one. */
    Runnable ending(Thread story) {
        return () -> {
            signalled = true;
            timeline.close("", "Shutting down.");
            story.interrupt();
            try {
                story.join(LONGEST_END);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        };
    }

    /** The exit code; what kept it from 0 is said in one line. */
    int run(IntSupplier playing) {
        try {
            var code = playing.getAsInt();
            return code == 0 ? code : ended(code, "at least one check failed");
        } catch (Unmet e) {
            return ended(2, e.getMessage());
        } catch (Exception e) {
            return ended(1, "the run was aborted by an error: " + e);
        }
    }

    private int ended(int code, String message) {
        if (!signalled || !logs.isEmpty()) {
            timeline.close();
            err.println(SCRIPT + ": " + message + logs);
        }
        return code;
    }

    private int play() {
        if (real) {
            NodePrograms.check();
        }
        outages.forEach(schedule -> DatabaseCluster.check(schedule.layout()));
        peers.ifPresent(PeerBench.Selection::check);
        // Real nodes need a control plane of their own version, and benchmarks one that makes their figures comparable.
        var needsNewest = real || !benchmarks.isEmpty() || !outages.isEmpty() || peers.isPresent();
        var binaries = needsNewest ? Binaries.ready(timeline::tells) : Binaries.quickest(timeline::tells);
        var runs = new ArrayList<ToIntFunction<Path>>();
        peers.ifPresent(selection -> runs.add(folder -> measureOutages(folder, binaries, Layout.EXTERNAL,
                cluster -> new PeerBench(selection, cluster, timeline, outageFile))));
        outages.forEach(schedule -> runs.add(folder -> measureOutages(folder, binaries, schedule.layout(),
                cluster -> new OutageBench(schedule, cluster, timeline, outageFile))));
        benchmarks.forEach(benchmark -> runs
                .add(folder -> playOnSimulatedNodes(folder, binaries,
                        plane -> benchmark.on(plane, chart(), timeline))));
        if (runs.isEmpty()) {
            runs.add(folder -> real
                    ? playOnRealNodes(folder, binaries)
                    : playOnSimulatedNodes(folder, binaries, plane -> new NineNodes(plane, chart(), timeline)));
        }
        return runs.stream().mapToInt(this::inScratch).filter(code -> code != 0).findFirst().orElse(0);
    }

    private int inScratch(ToIntFunction<Path> playing) {
        var folder = Scratch.make("quorate-demo");
        try {
            return playing.applyAsInt(folder.path());
        } catch (Exception e) {
            if (!signalled) {
                logsWanted = true;
                folder.writeLog("demo.log", e);
            }
            throw e;
        } finally {
            if (logsWanted) {
                logs = "; the logs are in " + folder.keepLogs();
            } else {
                folder.remove();
            }
        }
    }

    private int playOnSimulatedNodes(Path folder, Binaries binaries, Function<ControlPlane, DemoStory> setUp) {
        startsControlPlane();
        try (var plane = ControlPlane.start(folder, ControlPlane.Options.of(binaries)
                .withApiServerArgs(binaries.apiServerFlagsForEtcd().toArray(String[]::new)));
                var story = setUp.apply(plane)) {
            timeline.tells("The cluster runs Kubernetes " + plane.client().getKubernetesVersion().getGitVersion());
            return play(story, toReach(plane));
        }
    }

    private int playOnRealNodes(Path folder, Binaries binaries) {
        var programs = NodePrograms.ready(timeline::tells);
        startsControlPlane();
        try (var network = NodeNetwork.make(programs);
                var plane = ControlPlane.start(folder,
                        ControlPlane.Options.of(binaries).forRealNodes(network, ThreeRealNodes.NODES));
                var story = new ThreeRealNodes(plane, network, programs, chart(), timeline)) {
            return play(story, toReach(plane));
        }
    }

    private int measureOutages(Path folder, Binaries binaries, Layout layout,
            Function<DatabaseCluster, DemoStory> setUp) {
        timeline.does("Start four real nodes, install the chart, and start PostgreSQL and its client");
        var cluster = new DatabaseCluster(folder, binaries, chart(), layout);
        try (var story = setUp.apply(cluster)) {
            return play(story, toReach(cluster.plane()));
        }
    }

    private void startsControlPlane() {
        timeline.does("Start etcd, the API server, the controller manager and the scheduler");
    }

    private static Path chart() { return Path.of(System.getProperty("quorate.chart")).toAbsolutePath(); }

    private static List<String> toReach(ControlPlane plane) {
        return List.of("export KUBECONFIG=" + plane.adminKubeconfig(),
                "export PATH=" + chart().resolve("../../bin").normalize() + ":" + plane.binaries().kubectl().getParent()
                        + ":$PATH");
    }

    /** @param toReach how another shell gets at what the story is played on */
    int play(DemoStory story, List<String> toReach) {
        var failures = story.play();
        logsWanted = !failures.isEmpty();
        timeline.summary(summary(story, failures));
        if (keep) {
            stay(story, toReach);
        }
        return failures.isEmpty() ? 0 : 1;
    }

    private List<String> summary(DemoStory story, List<String> failures) {
        var lines = new ArrayList<>(List.of("", story.costsAre()));
        story.costs().forEach(cost -> lines.add("  " + cost));
        lines.add("");
        if (failures.isEmpty()) {
            lines.add("All checks passed.");
        } else {
            lines.add("Failed checks:");
            failures.forEach(failure -> lines.add("  " + failure));
        }
        lines.add((story.firstReady().isZero()
                ? "The run"
                : "The first group was active after " + story.firstReady().toSeconds() + " s. The run")
                + " took " + timeline.elapsed().toSeconds() + " s.");
        return lines;
    }

    /** Goes on to show what changes, until a signal comes. */
    private void stay(DemoStory story, List<String> toReach) {
        story.recover();
        var lines = new ArrayList<>(List.of("",
                "The cluster keeps running until you press Ctrl-C, and changes are shown here. In another shell:", ""));
        Stream.concat(toReach.stream(), story.toTry().stream()).forEach(line -> lines.add("  " + line));
        lines.add("");
        timeline.summary(lines);
        while (!signalled) {
            try {
                story.look();
            } catch (KubernetesClientException e) {
                // The API server is away, perhaps because someone tries that out.
            }
            LockSupport.parkNanos(LOOK_NANOS);
        }
    }
}
