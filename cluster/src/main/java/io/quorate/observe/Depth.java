package io.quorate.observe;

/** Determines how much an observation relies on earlier checks. */
public enum Depth {
    /** Dry runs and the pods of other workloads may be minutes old. */
    ROUTINE,
    /** A running pod is about to be stopped for a move, so everything that its successor needs is checked now. */
    PREFLIGHT
}
