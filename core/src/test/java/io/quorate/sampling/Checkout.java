package io.quorate.sampling;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Locates the product's sources from the directory of any module, which is where Maven runs the tests. */
public final class Checkout {

    public static final Path ROOT = Path.of("..");
    public static final Path CORPUS = ROOT.resolve("core/src/test/resources/corpus");

    private static final List<Path> SOURCE_ROOTS = Stream.of("core", "protocol", "cluster", "operator", "cli", "agent")
            .map(module -> ROOT.resolve(module + "/src/main/java/io/quorate")).toList();

    private Checkout() {}

    /**
     * @param file relative to {@code src/main/java/io/quorate} of its module
     * @throws IllegalArgumentException if no module has the file
     */
    public static Path source(String file) {
        return SOURCE_ROOTS.stream().map(root -> root.resolve(file)).filter(Files::exists).findFirst()
                .orElseThrow(() -> new IllegalArgumentException("No module has the source file " + file));
    }

    /** All Java files of the product, without the API types. */
    public static List<Path> sources() {
        return SOURCE_ROOTS.stream().flatMap(root -> javaFiles(root).stream()).toList();
    }

    /** The qualified name of the class in one of {@link #sources()}. */
    public static String className(Path source) {
        return source.toString().replaceAll(".*/src/main/java/|\\.java$", "").replace('/', '.');
    }

    private static List<Path> javaFiles(Path root) {
        try (var files = Files.walk(root)) {
            return files.filter(file -> file.toString().endsWith(".java")).sorted().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
