package io.quorate.mutants;

import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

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

    /** Classes that have no test of their own, and the class whose test covers them. */
    private static final Map<String, String> TESTED_THROUGH = Map.of("io.quorate.observe.GroupPodReader",
            "io.quorate.observe.Observer");

    private Namesake() {}

    private static String testOf(String className) {
        return TESTED_THROUGH.getOrDefault(className, className) + "Test";
    }

    static boolean there(String className) {
        return Namesake.class.getResource("/" + testOf(className).replace('.', '/') + ".class") != null;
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
                .request().selectors(selectClass(classes, testOf(className)))
                .filters(EngineFilter.includeEngines("junit-jupiter")).build())
                .listeners(summary, firstFailure).cancellationToken(enough).build());
        if (summary.getSummary().getTestsSucceededCount() + summary.getSummary().getTotalFailureCount() == 0) {
            throw new IllegalStateException(testOf(className) + " says nothing");
        }
        return summary.getSummary().getFailures().stream().findFirst()
                .map(f -> f.getTestIdentifier().getLegacyReportingName() + ": " + f.getException());
    }
}
