/**
 * The CSI driver through which the agent controls when a pod starts. Each pod of a group has an inline CSI volume, and the kubelet starts
 * no container until the agent has published that volume. The message classes are generated from {@code src/main/protobuf}.
 */
package io.quorate.agent.csi;
