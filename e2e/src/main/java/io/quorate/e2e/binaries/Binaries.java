package io.quorate.e2e.binaries;

import io.quorate.e2e.process.Command;
import io.quorate.e2e.process.Unmet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The programs of a real control plane and of its nodes, ready to run. */
public record Binaries(Path etcd, Path kubeApiserver, Path kubeControllerManager, Path kubeScheduler, Path kubectl,
        Path kwok, Path helm) {
    private static final String NEWEST = "1.37.2";
    public static final String LDFLAGS = ldflags(NEWEST);

    private static final List<String> SERVERS = List.of("go.etcd.io/etcd/server/v3",
            "k8s.io/kubernetes/cmd/kube-apiserver", "k8s.io/kubernetes/cmd/kube-controller-manager",
            "k8s.io/kubernetes/cmd/kube-scheduler");
    private static final String KUBECTL = "k8s.io/kubernetes/cmd/kubectl";
    private static final String KWOK = "sigs.k8s.io/kwok/cmd/kwok";
    private static final List<String> BESIDE = List.of(KWOK, "helm.sh/helm/v4/cmd/helm");

    /** What is there already, and what the others are built from. */
    private record Sources(Optional<Assets> assets, List<GoModule> others) {

        /** The newest Kubernetes, or the one that the property {@code quorate.kubernetes} names, such as 1.33. */
        static Sources here() {
            var asked = System.getProperty("quorate.kubernetes", "");
            if (!asked.isEmpty() && !NEWEST.startsWith(asked + ".")) {
                return new Sources(Optional.empty(), List.of(older(asked), others(Stream.of(KUBECTL))));
            }
            var assets = Assets.named();
            return new Sources(assets, List.of(others(Stream.concat(SERVERS.stream(), Stream.of(KUBECTL))
                    .filter(path -> found(assets, GoModule.program(path)).isEmpty()))));
        }

        private static GoModule others(Stream<String> packages) {
            return module(Stream.concat(packages, BESIDE.stream()).toList());
        }

        private static Optional<Path> found(Optional<Assets> assets, String name) {
            return assets.flatMap(there -> there.program(name));
        }

        Path program(String name) {
            return others.stream().filter(module -> module.names().contains(name)).findFirst()
                    .map(module -> module.binary(name)).orElseGet(() -> found(assets, name).orElseThrow());
        }
    }

    /** Its servers alone: kubectl and all else are of the newest. */
    private static GoModule older(String minor) {
        var source = source().resolveSibling("controlplane-" + minor);
        try {
            var version = Pattern.compile("k8s.io/kubernetes v(\\S+)")
                    .matcher(Files.readString(source.resolve("go.mod")));
            version.find();
            return new GoModule(source, cache(), ldflags(version.group(1)), SERVERS);
        } catch (IOException e) {
            throw new Unmet("Kubernetes " + minor + " cannot be built: there is no " + source + "/go.mod");
        }
    }

    /** Without these, kubectl and the API server have no version to show, and kubectl ends with an error. */
    private static String ldflags(String kubernetes) {
        var version = "-X k8s.io/component-base/version.";
        return String.join(" ", "-s -w", version + "gitVersion=v" + kubernetes, version + "gitMajor=1",
                version + "gitMinor=" + kubernetes.split("\\.")[1], version + "gitTreeState=clean",
                version + "gitCommit=unknown", version + "buildDate=1970-01-01T00:00:00Z");
    }

    /**
     * Builds nothing.
     *
     * @throws Unmet
     *             when something is to be built, and Go or disk space is missing for it; or when
     *             {@code KUBEBUILDER_ASSETS} names what is no use
     */
    static void check() {
        GoModule.check(Sources.here().others());
    }

    /**
     * Finds the programs, and builds those that are missing into the cache. Those in the folder that
     * {@code KUBEBUILDER_ASSETS} names are used, and not built: etcd, kube-apiserver, and others that it has.
     *
     * @throws Unmet
     *             when Go or disk space is missing, a build fails, or that folder is no use
     */
    public static synchronized Binaries ready(Consumer<String> progress) {
        var sources = Sources.here();
        GoModule.buildMissing(sources.others(), "the control plane", 10, progress);
        return new Binaries(sources.program("etcd"), sources.program("kube-apiserver"),
                sources.program("kube-controller-manager"), sources.program("kube-scheduler"),
                sources.program("kubectl"), sources.program("kwok"), sources.program("helm"));
    }

    /**
     * Like {@link #ready}, for runs that need no particular version of Kubernetes. Rather than build the control plane, it takes
     * conda-forge's packages if micromamba is on the PATH.
     */
    public static synchronized Binaries quickest(Consumer<String> progress) {
        var sources = Sources.here();
        var isWanted = sources.assets().isEmpty() && System.getProperty("quorate.kubernetes", "").isEmpty()
                && !sources.others().stream().allMatch(GoModule::built);
        var packaged = Command.onPath("micromamba").filter(_ -> isWanted)
                .flatMap(micromamba -> new CondaPackages(micromamba, cache()).install(progress));
        if (packaged.isEmpty()) {
            return ready(progress);
        }
        var kwok = module(List.of(KWOK));
        GoModule.buildMissing(List.of(kwok), "the simulated nodes", 2, progress);
        var bin = packaged.get();
        return new Binaries(bin.resolve("etcd"), bin.resolve("kube-apiserver"), bin.resolve("kube-controller-manager"),
                bin.resolve("kube-scheduler"), bin.resolve("kubectl"), kwok.binary("kwok"), bin.resolve("helm"));
    }

    /** Returns the API server's flags that this etcd requires. With etcd 3.4, it accepts streaming lists and then aborts them. */
    public List<String> apiServerFlagsForEtcd() {
        return Command.run(List.of(etcd.toString(), "--version"), Map.of()).contains("etcd Version: 3.4.")
                ? List.of("--feature-gates=WatchList=false")
                : List.of();
    }

    /** Programs of others, all built from one module, so that what they share is compiled once. */
    public static GoModule module(List<String> packages) {
        return new GoModule(source(), cache(), LDFLAGS, packages);
    }

    public static Path source() {
        var start = Path.of("").toAbsolutePath();
        for (var folder = start; folder != null; folder = folder.getParent()) {
            var module = folder.resolve("e2e/controlplane");
            if (Files.exists(module.resolve("go.mod"))) {
                return module;
            }
        }
        throw new Unmet("e2e/controlplane is not in or above " + start + ": run this from inside the repository");
    }

    public static Path cache() {
        return setting("QUORATE_CACHE").map(Path::of)
                .orElseGet(() -> setting("XDG_CACHE_HOME").map(Path::of)
                        .orElseGet(() -> Path.of(System.getProperty("user.home"), ".cache")).resolve("quorate"))
                .toAbsolutePath();
    }

    static Optional<String> setting(String name) {
        return Optional.ofNullable(System.getenv(name)).filter(value -> !value.isBlank());
    }
}
