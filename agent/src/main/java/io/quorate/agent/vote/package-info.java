/**
 * The I/O of the voting protocol: HMAC-signed UDP packets between agents, and the voter state on disk. The protocol's rules are in
 * {@link io.quorate.core.voting}. This package adds one invariant: a vote is persisted with fsync before any peer learns of it.
 */
package io.quorate.agent.vote;
