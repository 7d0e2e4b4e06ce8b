/**
 * Converts a group's pods, their workload controllers and the objects that the group waits for into planner input. Also
 * checks that new pods get the scheduling gate.
 */
package io.quorate.observe.workload;
