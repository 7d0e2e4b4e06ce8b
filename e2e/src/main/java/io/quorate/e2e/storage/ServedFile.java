package io.quorate.e2e.storage;

import io.quorate.e2e.cluster.ControlPlane;
import io.quorate.e2e.process.ChildProcess;
import io.quorate.e2e.process.Unmet;
import io.quorate.e2e.realnode.RealNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A FUSE file on a node, which a process of {@code realnodes/storage} serves from outside the node until the node loses power. */
final class ServedFile {

    private ServedFile() {}

    /** Throws {@link Unmet} if this machine has no FUSE. */
    static void check() {
        if (!Files.exists(Path.of("/dev/fuse"))) {
            throw new Unmet("the test watchdog and the shared disk need /dev/fuse: load the kernel module fuse");
        }
    }

    /**
     * Starts a server and mounts its file on the running node. The caller must kill the server when the node loses power.
     *
     * @param server the subcommand, with its arguments except the socket
     */
    static ChildProcess mount(ControlPlane plane, RealNode node, String path, String... server) {
        var name = server[0] + "-" + node.name();
        var program = StoragePrograms.driver().toString();
        var socket = plane.dir().resolve(name + ".sock").toString();
        var process = ChildProcess.start(name,
                Stream.of(List.of(program), List.of(server), List.of(socket)).flatMap(List::stream).toList(), Map.of(),
                plane.log(name));
        try {
            var _ = node.run(program, "mount", socket, path);
            return process;
        } catch (RuntimeException e) {
            process.kill();
            throw e;
        }
    }
}
