package io.quorate.e2e.bench;

import io.quorate.e2e.cluster.ControlPlane;
import io.quorate.e2e.cluster.NodeNetwork;
import io.quorate.e2e.cluster.NodePrograms;
import io.quorate.e2e.process.Unmet;
import io.quorate.e2e.realnode.RealNode;
import io.quorate.e2e.storage.TestDisk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Debian's PostgreSQL as a workload behind a Service.
 *
 * @param host the Service's address
 */
record Postgres(String namespace, PostgresData data, String host) {

    static final String NAMESPACE = "shop";
    static final String GROUP = "db";

    private static final String IMAGE = "quorate.test/postgres:1";
    private static final Path VERSIONS = Path.of("/usr/lib/postgresql");

    static void loadImage(ControlPlane plane, NodePrograms nodePrograms, List<RealNode> nodes) {
        var image = plane.dir().resolve("postgres.tar");
        try {
            var root = Files.createDirectories(plane.dir().resolve("postgres/tmp")).getParent();
            // Like the official image, it asks for a fast shutdown, which does not wait for clients.
            NodeNetwork.node(nodePrograms, "image-of", IMAGE, image.toString(), root.toString(),
                    "{\"StopSignal\": \"SIGINT\"}");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        nodes.forEach(node -> node.load(image));
    }

    /** Creates a StatefulSet and its group. */
    static Postgres inGroup(ControlPlane plane, Optional<TestDisk> disk) {
        plane.kubectl("create", "namespace", NAMESPACE);
        plane.kubectl("-n", NAMESPACE, "apply", "-f", Templates.write("group.yaml", plane.dir(), Map.of()).toString());
        return deploy(plane, NAMESPACE, "StatefulSet", ", quorate.io/group: " + GROUP, disk);
    }

    /** Creates a workload that Quorate has nothing to do with, in a new namespace. */
    static Postgres plain(ControlPlane plane, String namespace, String kind) {
        plane.kubectl("create", "namespace", namespace);
        return deploy(plane, namespace, kind, "", Optional.empty());
    }

    private static Postgres deploy(ControlPlane plane, String namespace, String kind, String labels,
            Optional<TestDisk> disk) {
        var data = PostgresData.create(plane.dir().resolve("data-" + namespace));
        disk.ifPresent(d -> d.createClaim(namespace));
        var volume = disk.isPresent()
                ? "persistentVolumeClaim: {claimName: " + TestDisk.CLAIM + "}"
                : "hostPath: {path: " + data.dir() + "}";
        var manifest = Templates.write("postgresql.yaml", data.dir(),
                Map.of("IMAGE", IMAGE, "BIN", programs().toString(), "DATA",
                        data.dir().toString(), "KIND", kind, "LABELS", labels, "VOLUME", volume));
        plane.kubectl("-n", namespace, "apply", "-f", manifest.toString());
        return new Postgres(namespace, data,
                plane.client().services().inNamespace(namespace).withName(GROUP).get().getSpec().getClusterIP());
    }

    /** Returns the directory of the newest installed PostgreSQL server, or throws {@link Unmet}. */
    static Path programs() {
        var missing = "PostgreSQL 14 or newer is not installed in " + VERSIONS
                + ": install Debian's package postgresql";
        try (var versions = Files.list(VERSIONS)) {
            return versions.map(version -> version.resolve("bin"))
                    .filter(bin -> Files.exists(bin.resolve("postgres")) && Files.exists(bin.resolve("pg_amcheck")))
                    .max(Comparator.naturalOrder()).orElseThrow(() -> new Unmet(missing));
        } catch (IOException _) {
            throw new Unmet(missing);
        }
    }

}
