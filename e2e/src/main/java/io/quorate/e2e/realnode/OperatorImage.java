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

/** Assembles the image that the {@code Dockerfile} describes, from this build's package and the host's C library. */
public final class OperatorImage {

    public static final String REPOSITORY = "quorate.test/quorate";
    public static final String TAG = "1";

    private static final Path CHECKOUT = Path.of(System.getProperty("quorate.chart", "../charts/quorate"))
            .resolve("../..")
            .toAbsolutePath().normalize();
    public static final Path FILES = CHECKOUT.resolve("dist/target/image");

    private OperatorImage() {}

    /** Writes the image to the directory as a tar archive that containerd can import, and returns its path. */
    public static Path build(NodePrograms programs, Path dir) {
        return build(programs, dir, FILES, TAG);
    }

    /** The same for the files of another version, under another tag. */
    public static Path build(NodePrograms programs, Path dir, Path files, String tag) {
        var root = dir.resolve("root");
        var image = dir.resolve("image.tar");
        var runtime = files.resolve("runtime");
        try {
            Files.createDirectories(root);
            run("cp", "-a", files.toString(), root.resolve("quorate").toString());
            for (var library : sharedLibraries(runtime.resolve("bin/java"), runtime.resolve("lib/server/libjvm.so"))) {
                run("cp", "-L", "--parents", library, root.toString());
            }
            run(programs.node().toString(), "image-of", REPOSITORY + ":" + tag, image.toString(), root.toString(),
                    "{\"Entrypoint\": %s, \"User\": \"%s\"}".formatted(dockerfileArgument("ENTRYPOINT"),
                            dockerfileArgument("USER")));
            return image;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the argument of the first Dockerfile instruction with this name. */
    public static String dockerfileArgument(String instruction) throws IOException {
        return Files.readAllLines(CHECKOUT.resolve("Dockerfile")).stream()
                .filter(line -> line.startsWith(instruction + " "))
                .map(line -> line.substring(instruction.length() + 1))
                .findFirst().orElseThrow();
    }

    /** Returns the host's shared libraries that the programs link to. */
    private static List<String> sharedLibraries(Path... programs) {
        return Stream.of(programs).flatMap(p -> run("ldd", p.toString()).lines())
                .map(line -> line.replaceFirst("^.*=>", "").strip().replaceFirst(" .*$", ""))
                .filter(file -> file.startsWith("/lib") || file.startsWith("/usr/lib")).distinct().toList();
    }

    private static String run(String... command) { return Command.run(List.of(command), Map.of()); }
}
