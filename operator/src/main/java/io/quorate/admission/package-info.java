/**
 * The mutating admission webhook, which adds the scheduling gate, tolerations and the agent's CSI volume to new pods of
 * groups. Clusters that support MutatingAdmissionPolicy use the chart's policies instead.
 */
package io.quorate.admission;
