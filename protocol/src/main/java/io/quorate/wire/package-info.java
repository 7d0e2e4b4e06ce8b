/**
 * The data that the operator, the agents and their guard processes exchange.
 *
 * <p>An agent long-polls the operator with a {@link SyncRequest}. The {@link SyncResponse} carries one
 * {@link Assignment} for each group of the agent's node. From an assignment and the quorum lease
 * ({@link io.quorate.core.voting}), the agent derives a {@link Permit} for each pod, which the guard enforces.
 *
 * <p>Different versions run side by side during an upgrade, and agents store these values on disk. JSON keys and the
 * permit format must therefore stay as released, and readers ignore unknown keys.
 */
package io.quorate.wire;
