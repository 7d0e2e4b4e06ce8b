package io.quorate.mutants;

import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.platform.engine.CancellationToken;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.EngineFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherExecutionRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** The test that has the name of a class: what guards its rules first of all, and in no time. */
final class Namesake {

    private static final List<String> HEARTBEATS = List.of("observe.heartbeat.HeartbeatsTest",
            "observe.heartbeat.HeartbeatsIntervalTest", "observe.heartbeat.HeartbeatsMassSilenceTest",
            "observe.heartbeat.HeartbeatsNodeStatusTest");
    /** The classes whose tests have other names, or are split into several classes. */
    private static final Map<String, List<String>> TESTS = Map.of(
            "observe.heartbeat.Heartbeats", HEARTBEATS,
            "core.state.LivenessTiming", HEARTBEATS,
            "observe.heartbeat.ApiServerContact", HEARTBEATS,
            "observe.GroupPodReader", List.of("observe.ObserverTest"),
            "reconcile.Reconciliation", List.of("reconcile.ReconciliationTest", "reconcile.ReconciliationErrorsTest",
                    "reconcile.ReconciliationPermitsTest", "simulation.NodePoolCostTest"),
            "agents.AgentRegistry", List.of("agents.AgentRegistryTest", "agents.AgentRegistryPollTest",
                    "agents.AgentRegistryVotersTest", "agents.AgentRegistryIsolationTest"));

    private Namesake() {}

    private static List<String> testsOf(String className) {
        var prefix = "io.quorate.";
        var name = className.substring(prefix.length());
        return TESTS.getOrDefault(name, List.of(name + "Test")).stream().map(prefix::concat).toList();
    }

    static boolean there(String className) {
        return Namesake.class.getResource("/" + testsOf(className).getFirst().replace('.', '/') + ".class") != null;
    }

    /** The first situation that is not as it ought to be; nothing if there is no such test. */
    static Optional<String> noticed(ClassLoader classes, String className) {
        if (!there(className)) {
            return Optional.empty();
        }
        var summary = new SummaryGeneratingListener();
        var enough = CancellationToken.create();
        var firstFailure = new TestExecutionListener() {
            @Override
            public void executionFinished(TestIdentifier test, TestExecutionResult result) {
                if (result.getStatus() == TestExecutionResult.Status.FAILED) {
                    enough.cancel();
                }
            }
        };
        LauncherFactory.create().execute(LauncherExecutionRequestBuilder.request(LauncherDiscoveryRequestBuilder
                .request().selectors(testsOf(className).stream().map(test -> selectClass(classes, test)).toList())
                .filters(EngineFilter.includeEngines("junit-jupiter")).build())
                .listeners(summary, firstFailure).cancellationToken(enough).build());
        if (summary.getSummary().getTestsSucceededCount() + summary.getSummary().getTotalFailureCount() == 0) {
            throw new IllegalStateException(testsOf(className) + " says nothing");
        }
        return summary.getSummary().getFailures().stream().findFirst()
                .map(f -> f.getTestIdentifier().getLegacyReportingName() + ": " + f.getException());
    }
}
