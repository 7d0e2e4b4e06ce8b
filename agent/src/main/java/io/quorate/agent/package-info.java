/**
 * The node agent, which lets a group fail over without a fencing device. It runs on every node as two processes.
 *
 * <p>
 * {@link io.quorate.agent.Main} receives assignments from the operator ({@code sync}) and exchanges votes with the agents of a group's
 * other owners ({@code vote}). A majority of votes is a quorum lease, which the agent turns into a permit file for each pod
 * ({@code pods}). A pod cannot start without a permit, because the kubelet waits for its inline CSI volume ({@code csi}). When a permit
 * expires, the node self-fences: it freezes the pod's cgroup ({@code freeze}).
 *
 * <p>
 * {@link io.quorate.agent.Guard} enforces the same permits from a second process, in case the agent hangs or crashes.
 */
package io.quorate.agent;
