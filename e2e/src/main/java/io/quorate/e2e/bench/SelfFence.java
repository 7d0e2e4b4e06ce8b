package io.quorate.e2e.bench;

/** How a node with a watchdog has stopped its own writes during a trial. */
public enum SelfFence {
    /** Its guard has flushed the disk, and the node kept running. */
    FLUSHED("flushed"),
    /** Its watchdog has expired. */
    RESET("reset"),
    /** It lost power, or did not have to stop. */
    NEITHER("neither flushed nor reset");

    final String text;

    SelfFence(String text) { this.text = text; }
}
