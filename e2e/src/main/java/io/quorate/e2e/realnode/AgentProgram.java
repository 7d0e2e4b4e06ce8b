package io.quorate.e2e.realnode;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The two programs in an agent's pod, as processes of this machine. */
public enum AgentProgram {
    AGENT("io.quorate.agent.Main"), GUARD("io.quorate.agent.Guard");

    private final String mainClass;

    AgentProgram(String mainClass) { this.mainClass = mainClass; }

    /** Kills the node's agent and guard at the same time, with SIGKILL. */
    public static void killBoth(RealNode node) {
        Stream.of(values()).flatMap(program -> program.on(node).stream()).toList()
                .forEach(ProcessHandle::destroyForcibly);
    }

    /** Returns the program's processes in the cgroups of this node. Other tests run agents of their own at the same time. */
    public List<ProcessHandle> on(RealNode node) {
        return ProcessHandle.allProcesses()
                .filter(p -> p.info().commandLine().filter(c -> c.contains(mainClass) && c.contains("/quorate/runtime"))
                        .isPresent())
                .filter(p -> runsOn(node, p)).toList();
    }

    private static boolean runsOn(RealNode node, ProcessHandle process) {
        try {
            return Files.readString(procFile(process, "cgroup")).contains("/" + node.link() + "/");
        } catch (IOException _) {
            return false; // The process has exited.
        }
    }

    public static long residentBytes(ProcessHandle process) {
        try (var lines = Files.lines(procFile(process, "smaps_rollup"))) {
            return lines.filter(l -> l.startsWith("Rss:")).map(l -> l.replaceAll("\\D", "")).mapToLong(Long::parseLong)
                    .sum() * 1024;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Path procFile(ProcessHandle process, String name) {
        return Path.of("/proc", String.valueOf(process.pid()), name);
    }
}
