/**
 * The operator's side of the agent protocol. Each node's agent long-polls an HTTPS endpoint of the leader, reports its
 * voting state, and receives its assignments. {@link AgentSyncHandler} serves the requests, and {@link AgentRegistry}
 * holds the state. The messages are defined in {@link io.quorate.wire}, and the algorithm in
 * {@link io.quorate.core.voting}.
 */
package io.quorate.agents;
