package io.quorate.sampling;

/** The JUnit tags by which the root {@code pom.xml} assigns tests to {@code mvn verify} or to {@code -Pextended}. */
public final class Tags {

    /** A search over many generated cases. {@code -Pquick} skips it. */
    public static final String SEARCH = "search";

    /** Sampled, or too slow for {@code mvn verify}: runs in {@code -Pextended}. */
    public static final String EXTENDED = "extended";

    /** Overrides {@link #EXTENDED} of its class for one test, which then runs in every {@code mvn verify} instead. */
    public static final String ALWAYS = "always";

    /** Needs root: runs in {@code -Pextended}. */
    public static final String ROOT = "root";

    /** Kills agents on real nodes. {@code e2e/pom.xml} runs these tests after all others, in a JVM of their own. */
    public static final String AGENT_FAULTS = "agent-faults";

    private Tags() {}
}
