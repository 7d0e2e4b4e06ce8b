/**
 * Self-fencing: the permit files, and the cgroup freezer that stops the processes of a pod whose permit has expired. The guard uses this
 * package too, so it must not depend on any library.
 */
package io.quorate.agent.freeze;
