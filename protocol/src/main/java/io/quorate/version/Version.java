package io.quorate.version;

/** The version that the operator, the agent and {@code kubectl quorate} report. */
public final class Version {

    /** {@code VersionTest} checks that the pom, the chart and the Dockerfile have the same number. */
    public static final String NUMBER = "0.3.0";

    /** Precedes the operator's version at the end of the leader Lease's holder identity. Release 0.1.0 writes neither. */
    public static final String IN_LEASE_HOLDER = "_v";

    private Version() {}
}
