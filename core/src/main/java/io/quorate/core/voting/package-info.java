/**
 * A quorum lease: the agents on a group's nodes decide among themselves which node may run the group, without the API
 * server or the operator. It is unrelated to Kubernetes Lease objects. The classes are immutable state machines without
 * I/O. The agent supplies the clock, the disk and the network.
 *
 * <h2>Algorithm</h2>
 *
 * <p>Each claim of a group has an epoch, a number that only grows. The operator sends the claiming node a
 * {@link VotingConfig}, which fixes the voters for that epoch. This node is the holder ({@link LeaseHolder}).
 * <ol>
 * <li>Once a second, in a round, the holder sends a {@link VoteRequest} to every voter, including itself. Until a
 *     majority responds, the request is only a pre-vote, as in Raft, and binds no voter.
 * <li>A {@link Voter} that grants its vote is locked to the holder for {@link LeaseTiming#lock}, measured from when it
 *     received the request. It grants each epoch to at most one node, and never votes for a lower epoch again.
 * <li>The holder counts a vote for the shorter {@link LeaseTiming#hold}, measured from when it sent the request. It has
 *     the lease while the votes of a majority count. When the lease expires, the node self-fences: it freezes the
 *     cgroups of the group's pods.
 * <li>Before a failover, the operator asks the voters to seal the old epoch. A voter does so once its lock has expired,
 *     and then never votes for that epoch again. When enough voters have sealed it ({@link VotingConfig#isSealQuorum}),
 *     the old pods are frozen and cannot resume. This is the evidence {@code SelfFenced}.
 * </ol>
 *
 * <p>Any two majorities share a voter, and that voter's lock outlasts the holder's use of its vote. Therefore at most
 * one node has the lease at any time, even if operators with stale records assign the group to several nodes.
 *
 * <p>A holder whose pods have terminated releases its votes, so that the next holder need not wait for the locks. An
 * agent that shuts down without a replacement requests permanent votes, which do not expire, so that its pods keep
 * running.
 *
 * <h2>Assumptions</h2>
 * <ul>
 * <li>Every time is a reading of the node's own monotonic clock, counted from boot. Clocks need not be synchronized,
 *     but each runs within a twelfth (8.3 %) of the true rate. A paused virtual machine whose clock stops breaks this assumption.
 * <li>The holder freezes the cgroups within one second after {@link LeaseHolder#runsUntil}.
 * <li>A node persists its {@link VoterState} before it sends a message that depends on it. A node that loses this state
 *     returns as a different {@link Member}.
 * <li>Messages may be lost, delayed, duplicated or reordered, and agents may crash and restart. They do not lie: the
 *     agent authenticates each message with an HMAC.
 * <li>The argument holds for one set of voters. See {@link VotingConfig} for how the set changes.
 * </ul>
 *
 * <p>{@code operator/src/test/tla/Voting.tla} specifies the algorithm.
 */
package io.quorate.core.voting;
