/** Nodes that run a real kubelet, containerd and runc, in Linux namespaces or in a virtual machine. They need root. */
package io.quorate.e2e.realnode;
