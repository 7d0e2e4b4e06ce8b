/** Derives each pod's permit from its group's assignment and quorum lease, and admits a pod only while it has a valid permit. */
package io.quorate.agent.pods;
