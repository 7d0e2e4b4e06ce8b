package io.quorate.sampling;

/**
 * The JUnit tags by which the poms assign tests to tiers and phases. A test without {@link #CI}, {@link #SHARDED} or {@link #ROOT} is in the
 * basic tier, which {@code mvn verify} runs.
 */
public final class Tags {

    /** A search over many generated cases. {@code -Pquick} skips it. */
    public static final String SEARCH = "search";

    /** Too slow for {@code mvn verify}, but part of every CI run ({@code -Pci}). */
    public static final String CI = "ci";

    /** Runs with {@code -Dshard=k/n}. The test gets its cases from {@link Shard#select}, or is itself a case ({@code @Sharded} in e2e). */
    public static final String SHARDED = "sharded";

    /** Needs root. Implies {@link #CI} unless the test is {@link #SHARDED}. */
    public static final String ROOT = "root";

    /** Kills agents on real nodes. {@code e2e/pom.xml} runs these tests after all others, in a JVM of their own. */
    public static final String AGENT_FAULTS = "agent-faults";

    /** {@code e2e/pom.xml} runs these tests in a JVM of their own, with {@code -Dquorate.kubernetes=1.30}. */
    public static final String OLDEST_KUBERNETES = "oldest-kubernetes";

    private Tags() {}
}
