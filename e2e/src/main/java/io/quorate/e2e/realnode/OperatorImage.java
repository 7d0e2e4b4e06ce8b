package io.quorate.e2e.realnode;

import io.quorate.e2e.cluster.NodePrograms;
import io.quorate.e2e.process.Command;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The operator's image as the {@code Dockerfile} describes it, from what this build has packaged and this machine's C library. */
public final class OperatorImage {

    public static final String REPOSITORY = "quorate.test/quorate";
    public static final String TAG = "1";

    private static final Path CHECKOUT = Path.of(System.getProperty("quorate.chart", "../charts/quorate"))
            .resolve("../..")
            .toAbsolutePath().normalize();
    public static final Path FILES = CHECKOUT.resolve("dist/target/image");

    private OperatorImage() {}

    /** Writes it into the folder, as a tar that containerd takes. */
    public static Path make(NodePrograms programs, Path dir) {
        var root = dir.resolve("root");
        var image = dir.resolve("image.tar");
        var runtime = FILES.resolve("runtime");
        try {
            Files.createDirectories(root);
            run("cp", "-a", FILES.toString(), root.resolve("quorate").toString());
            for (var library : needed(runtime.resolve("bin/java"), runtime.resolve("lib/server/libjvm.so"))) {
                run("cp", "-L", "--parents", library, root.toString());
            }
            run(programs.node().toString(), "image-of", REPOSITORY + ":" + TAG, image.toString(), root.toString(),
                    "{\"Entrypoint\": %s, \"User\": \"%s\"}".formatted(said("ENTRYPOINT"), said("USER")));
            return image;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** What the Dockerfile says there. */
    public static String said(String instruction) throws IOException {
        return Files.readAllLines(CHECKOUT.resolve("Dockerfile")).stream()
                .filter(line -> line.startsWith(instruction + " "))
                .map(line -> line.substring(instruction.length() + 1))
                .findFirst().orElseThrow();
    }

    /** Libraries of this machine. */
    private static List<String> needed(Path... programs) {
        return Stream.of(programs).flatMap(p -> run("ldd", p.toString()).lines())
                .map(line -> line.replaceFirst("^.*=>", "").strip().replaceFirst(" .*$", ""))
                .filter(file -> file.startsWith("/lib") || file.startsWith("/usr/lib")).distinct().toList();
    }

    private static String run(String... command) { return Command.run(List.of(command), Map.of()); }
}
