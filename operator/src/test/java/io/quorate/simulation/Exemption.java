package io.quorate.simulation;

/** A case in which a check accepts a deviation because the operator is right. {@link SimulationTest} counts them. */
enum Exemption {
    /** A group from another node moved to the promised node, and left no place there. */
    PROMISED_NODE_TAKEN,
}
