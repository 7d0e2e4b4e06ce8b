package io.quorate.e2e.cluster;

import io.quorate.Main;
import io.quorate.e2e.process.ChildProcess;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** The operator as users run it: a process of its own, under its service account's rights. */
public final class OperatorProcess implements AutoCloseable {

    private static final AtomicInteger STARTED = new AtomicInteger();

    private final ChildProcess process;

    private OperatorProcess(ChildProcess process) {
        this.process = process;
    }

    /** @param settings environment variables {@code QUORATE_*} beyond the chart's defaults */
    public static OperatorProcess start(ControlPlane plane, String namespace, Map<String, String> settings) {
        return start(plane, namespace, Main.class, settings);
    }

    /** @param classes of another version: they go before those of this one */
    public static OperatorProcess start(ControlPlane plane, String namespace, Path classes,
            Map<String, String> settings) {
        return start(plane, namespace, classes + File.pathSeparator + System.getProperty("java.class.path"), Main.class,
                settings);
    }

    public static OperatorProcess start(ControlPlane plane, String namespace, Class<?> main,
            Map<String, String> settings,
            String... arguments) {
        return start(plane, namespace, System.getProperty("java.class.path"), main, settings, arguments);
    }

    private static OperatorProcess start(ControlPlane plane, String namespace, String classPath, Class<?> main,
            Map<String, String> settings, String... arguments) {
        var environment = new HashMap<String, String>();
        environment.put("KUBECONFIG", plane.serviceAccountKubeconfig(namespace, "quorate").toString());
        environment.put("QUORATE_NAMESPACE", namespace);
        environment.put("QUORATE_HTTP_PORT", "0");
        environment.putAll(settings);
        // The JVM options match those of the chart's container.
        var command = Stream.concat(Stream.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:MaxRAM=512m", "-XX:MaxRAMPercentage=60", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1",
                "-XX:MaxNewSize=20m", "--enable-native-access=ALL-UNNAMED",
                "-XX:MinHeapFreeRatio=10", "-XX:MaxHeapFreeRatio=20", "-XX:-ShrinkHeapInSteps",
                "-Dio.netty.allocator.numDirectArenas=1",
                "-cp", classPath, main.getName()), Stream.of(arguments)).toList();
        return new OperatorProcess(
                ChildProcess.start("operator", command, environment,
                        plane.log("operator-" + STARTED.incrementAndGet())));
    }

    /** All that it has said. */
    public String said() {
        try {
            return Files.readString(process.log());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    long pid() { return process.pid(); }

    public boolean alive() { return process.alive(); }

    /** Its resident memory in MB, where the system tells. */
    public String memory() {
        return megabytes("VmRSS:") + " resident";
    }

    /** The most resident memory that it has had. */
    public String peakMemory() { return megabytes("VmHWM:"); }

    private String megabytes(String field) {
        try (var lines = Files.lines(Path.of("/proc/" + pid() + "/status"))) {
            return lines.filter(line -> line.startsWith(field)).findFirst()
                    .map(line -> Long.parseLong(line.replaceAll("\\D", "")) / 1024 + " MB")
                    .orElse("memory unknown");
        } catch (IOException | UncheckedIOException e) {
            return "memory unknown";
        }
    }

    public Duration cpuTime() {
        return ProcessHandle.of(pid()).flatMap(p -> p.info().totalCpuDuration()).orElseThrow();
    }

    public void signal(String name) { process.signal(name); }

    public void kill() { process.kill(); }

    @Override
    public void close() { process.stop(Duration.ofSeconds(5)); }
}
