package io.quorate.e2e.cluster;

import io.quorate.e2e.binaries.Binaries;
import io.quorate.e2e.binaries.GoModule;
import io.quorate.e2e.process.Command;
import io.quorate.e2e.process.Unmet;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The programs of nodes that really run containers, ready to run.
 *
 * @param network
 *            the folder of the plugins that give pods a network
 * @param containerd
 *            with its shim and {@code ctr} beside it
 * @param node
 *            our own: the node's first process, pause, and the workload
 */
public record NodePrograms(Path kubelet, Path containerd, Path runc, Path network, Path node) {
    private static final String CONTAINERD = "github.com/containerd/containerd/v2/cmd/";
    private static final String PLUGINS = "github.com/containernetworking/plugins/plugins/";

    /**
     * Finds the programs, and builds those that are missing into the cache.
     *
     * @throws Unmet
     *             when Go or disk space is missing, or a build fails
     */
    public static synchronized NodePrograms ready(Consumer<String> progress) {
        var cache = Binaries.cache();
        var own = Binaries.source().resolveSibling("realnodes");
        var kubelet = Binaries.module(List.of("k8s.io/kubernetes/cmd/kubelet"));
        var containerd = new GoModule(own.resolve("containerd"), cache, Binaries.LDFLAGS,
                List.of(CONTAINERD + "containerd", CONTAINERD + "containerd-shim-runc-v2", CONTAINERD + "ctr"),
                "no_btrfs,no_devmapper,no_zfs", false);
        var runc = new GoModule(own.resolve("runc"), cache, Binaries.LDFLAGS,
                List.of("github.com/opencontainers/runc"), "", true);
        var network = new GoModule(own.resolve("cni"), cache, Binaries.LDFLAGS,
                List.of(PLUGINS + "main/ptp", PLUGINS + "ipam/host-local"));
        var node = new GoModule(own.resolve("node"), cache, Binaries.LDFLAGS,
                List.of("quorate.io/e2e/realnodes/node"));
        var installed = Command.onPath("runc");
        var needed = installed.isPresent()
                ? List.of(kubelet, containerd, network, node)
                : List.of(kubelet, containerd, network, node, runc);
        GoModule.buildMissing(needed, "real nodes", 4, progress);
        return new NodePrograms(kubelet.binary("kubelet"), containerd.binary("containerd"),
                installed.orElseGet(() -> runc.binary("runc")), network.binary("ptp").getParent(), node.binary("node"));
    }

    /** Returns kube-proxy, and builds it if necessary. Few runs need it. */
    public static synchronized Path kubeProxy() {
        var module = Binaries.module(List.of("k8s.io/kubernetes/cmd/kube-proxy"));
        GoModule.buildMissing(List.of(module), "kube-proxy", 1, System.out::println);
        return module.binary("kube-proxy");
    }

    /** {@link Unmet}, naming what this machine lacks for such nodes; nothing is built. */
    public static void check() {
        if (!System.getProperty("os.name").equals("Linux")) {
            throw new Unmet("real nodes need Linux");
        }
        if (!Command.run(List.of("id", "-u"), Map.of()).strip().equals("0")) {
            throw new Unmet("real nodes need root: they use Linux namespaces, cgroups and a network bridge");
        }
        need("ip", "install iproute2");
        if (Command.onPath("runc").isEmpty()) {
            need("gcc", "install gcc and the C library's headers to build runc, or install runc");
        }
        if (Binaries.cache().startsWith("/var/lib") || Binaries.cache().startsWith("/var/log")) {
            throw new Unmet(
                    "real nodes mount their own /var/lib and /var/log: set QUORATE_CACHE to a directory outside both");
        }
        NodeNetwork.tryOut();
    }

    private static void need(String program, String remedy) {
        if (Command.onPath(program).isEmpty()) {
            throw new Unmet("real nodes need " + program + ", which is not on the PATH: " + remedy);
        }
    }
}
