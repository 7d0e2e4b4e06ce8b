package io.quorate.e2e.realnode;

/** How closely a real node follows the defaults of Kubernetes. */
public enum NodeProfile {
    /** Short timeouts and no kube-proxy, so that tests are fast. */
    QUICK(5, 2, 2),
    /** For a virtual machine, whose kubelet would spend its time on the reports of {@link #QUICK}, and miss their timeouts. */
    EMULATED(12, 10, 300),
    /** The default timeouts, and kube-proxy. */
    PRODUCTION(40, 10, 300),
    /** The same, but the kubelet reports its volumes sooner, as docs/storage.md recommends. */
    TUNED(40, 2, 300),
    /** No Kubernetes: only the namespaces, the disk and the network. */
    BARE(0, 0, 0);

    final int leaseSeconds;
    final int statusUpdateSeconds;
    /** How often the kubelet writes a status that has not changed. */
    final int statusReportSeconds;

    NodeProfile(int leaseSeconds, int statusUpdateSeconds, int statusReportSeconds) {
        this.leaseSeconds = leaseSeconds;
        this.statusUpdateSeconds = statusUpdateSeconds;
        this.statusReportSeconds = statusReportSeconds;
    }
}
