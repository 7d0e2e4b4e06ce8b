/**
 * The agent's connection to the operator: an HTTPS long poll that reports the node's state and receives assignments. Assignments are
 * persisted, so the agent keeps working while the operator is unavailable.
 */
package io.quorate.agent.sync;
