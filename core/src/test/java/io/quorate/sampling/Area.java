package io.quorate.sampling;

import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.List;
import java.util.stream.Stream;

/**
 * A set of files whose change makes a build run more of a sampled test. All path patterns that select tests are here, so that
 * {@code AreaTest} can fail when a move leaves one of them matching nothing.
 */
public enum Area {
    /** The pure decision logic. */
    CORE("core/src/main/**"),
    /** All code that runs in the operator's process. */
    OPERATOR("core/src/main/**", "protocol/src/main/**", "cluster/src/main/**", "operator/src/main/**"),
    /** The operator's startup, reconcilers and informers. */
    CONTROL_LOOP("operator/src/main/java/io/quorate/*.java", "operator/src/main/java/io/quorate/reconcile/**",
            "operator/src/main/java/io/quorate/watch/**", "operator/src/main/java/io/quorate/config/**"),
    /** How the operator connects to the API server and reads from it. */
    API_ACCESS("cluster/src/main/java/io/quorate/port/**", "cluster/src/main/java/io/quorate/observe/**"),
    /** How the operator concludes that an instance has stopped. */
    STOP_EVIDENCE("core/src/main/java/io/quorate/core/proof/**", "core/src/main/java/io/quorate/core/state/**",
            "cluster/src/main/java/io/quorate/observe/**"),
    /** Stored records, and how a lost one is rebuilt. */
    RECORDS("cluster/src/main/java/io/quorate/record/**", "core/src/main/java/io/quorate/core/rules/Rebuild.java"),
    /** The voting protocol. */
    VOTING("core/src/main/java/io/quorate/core/voting/**"),
    /** The agent, its protocols, its DaemonSet, and the operator's side of it. */
    AGENT("agent/src/main/**", "core/src/main/java/io/quorate/core/voting/**",
            "protocol/src/main/java/io/quorate/wire/**", "operator/src/main/java/io/quorate/agents/**",
            "charts/quorate/templates/agent.yaml"),
    /** The parts of the agent that depend on the kernel: cgroups and the boot clock. */
    FREEZER("agent/src/main/java/io/quorate/agent/freeze/**", "agent/src/main/java/io/quorate/agent/pods/**",
            "agent/src/main/java/io/quorate/agent/host/**", "agent/src/main/java/io/quorate/agent/Guard.java"),
    /** The operator's certificates and TLS servers. */
    TLS("operator/src/main/java/io/quorate/serving/**"),
    /** The image, and how the chart starts the operator from it. */
    IMAGE("dist/**", "Dockerfile", "charts/quorate/templates/deployment.yaml", "charts/quorate/templates/_helpers.tpl",
            "operator/src/main/java/io/quorate/Main.java", "operator/src/main/java/io/quorate/config/**",
            "cluster/src/main/java/io/quorate/port/client/Connection.java",
            "e2e/src/main/java/io/quorate/e2e/realnode/OperatorImage.java",
            "e2e/src/test/java/io/quorate/e2e/realnodes/OperatorPodTest.java"),
    /** The Helm chart and the manifests rendered from it. */
    CHART("charts/**", "manifests/**"),
    /** {@code kubectl quorate}, and the commands that the chart's Jobs run. */
    CLI("cli/src/main/**"),
    /** The TLA+ models and the code that runs them. */
    MODELS("operator/src/test/tla/**", "operator/src/test/java/io/quorate/model/**"),
    /** The test control plane, and the demo that runs on it. */
    HARNESS("e2e/controlplane/**", "e2e/src/main/**", "e2e/demo"),
    /** The test nodes that run real containers. */
    REAL_NODES("e2e/realnodes/**", "e2e/src/main/java/io/quorate/e2e/realnode/**",
            "e2e/src/main/java/io/quorate/e2e/cluster/Node*.java",
            "e2e/src/test/java/io/quorate/e2e/fixture/realnode/**",
            "e2e/src/test/java/io/quorate/e2e/realnodes/RealNodesTest.java"),
    /** The test node that is a virtual machine. */
    VIRTUAL_MACHINE("e2e/realnodes/machine/**", "e2e/src/**/Virtual*.java"),
    /** The test that injects a fault at each write of the operator. */
    CRASH_POINTS("e2e/src/test/java/io/quorate/e2e/faults/CrashPointsTest.java"),
    /** The soak test and its fault proxies. */
    SOAK("e2e/src/test/java/io/quorate/e2e/soak/**", "e2e/src/test/java/io/quorate/e2e/fixture/Line.java",
            "e2e/src/test/java/io/quorate/e2e/fixture/Wire.java");

    private final List<String> globs;
    private final List<PathMatcher> matchers;

    Area(String... globs) {
        this.globs = List.of(globs);
        matchers = Stream.of(globs).map(Area::matcher).toList();
    }

    /** @param file relative to the root of the repository */
    public boolean contains(String file) {
        return matchers.stream().anyMatch(matcher -> matcher.matches(Path.of(file)));
    }

    List<String> globs() { return globs; }

    static PathMatcher matcher(String glob) { return FileSystems.getDefault().getPathMatcher("glob:" + glob); }
}
