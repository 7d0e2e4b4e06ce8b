/**
 * Clusters in memory: a model API server, machines that really run containers, controllers, administrators, and two
 * operators that observe, plan, record and act over the port as they do on a real API server. Faults and their order
 * come from a seed. The invariants are judged from what really runs, which no operator knows.
 *
 * <p>In half of the schedules there are agents on the nodes, with the product's own votes and orders: they halt what has lost its votes.
 * What is halted does not run.
 *
 * <p>Each operator has informer caches that lag, and their events reach the product's own {@code Triggers}. After the faults
 * have ended, the groups must recover without the periodic reconciliation, which must then find nothing to do.
 *
 * <p>Not played: a person who declares a node off that runs and cannot be heard; a cache that goes back to what is older than
 * it has told already; an agent and its guard that are both dead. What a false fence lets run beside its successor is not held against the operator.
 *
 * <p>One schedule again, with its story in words:
 * {@code mvn -pl operator -am test -Dtest=SimulationTest -Dsurefire.failIfNoSpecifiedTests=false -Dseed=17}; many:
 * {@code -Dschedules=1000000}.
 */
package io.quorate.simulation;
