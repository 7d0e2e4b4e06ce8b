package io.quorate.e2e.realnode;

/** How closely a real node follows the defaults of Kubernetes. */
public enum NodeProfile {
    /** Short timeouts and no kube-proxy, so that tests are fast. */
    QUICK(5, 2),
    /** The default timeouts, and kube-proxy. */
    PRODUCTION(40, 10),
    /** No Kubernetes: only the namespaces, the disk and the network. */
    BARE(0, 0);

    final int leaseSeconds;
    final int statusUpdateSeconds;

    NodeProfile(int leaseSeconds, int statusUpdateSeconds) {
        this.leaseSeconds = leaseSeconds;
        this.statusUpdateSeconds = statusUpdateSeconds;
    }
}
