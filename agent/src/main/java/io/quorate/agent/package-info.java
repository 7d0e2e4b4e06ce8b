/**
 * What each node does itself: it keeps its word on who may run a group ({@link io.quorate.agent.vote.VoterStateStore}), and halts what may not
 * run any more ({@link io.quorate.agent.freeze.PodFreezer}).
 */
package io.quorate.agent;
