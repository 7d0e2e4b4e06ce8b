package io.quorate.e2e.binaries;

import io.quorate.e2e.process.Command;
import io.quorate.e2e.process.CommandFailed;
import io.quorate.e2e.process.Scratch;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Installs conda-forge's builds of the control plane into the cache, which takes seconds where compiling takes minutes.
 *
 * @param micromamba the program that installs them
 */
record CondaPackages(Path micromamba, Path cache) {

    private static final List<String> PACKAGES = List.of("kubernetes-server=1.34.3", "kubernetes-client=1.34.3",
            "kubernetes-helm=4.2.0",
            "etcd=3.4.16");

    /** Returns the directory of the programs, or empty if they cannot be installed. */
    Optional<Path> install(Consumer<String> progress) {
        var root = cache.resolve("conda-" + Integer.toHexString(PACKAGES.hashCode()));
        var environment = root.resolve("environment");
        var complete = root.resolve("complete");
        try (var lock = FileChannel.open(Files.createDirectories(root).resolve(".lock"), StandardOpenOption.CREATE,
                StandardOpenOption.WRITE); var _ = lock.lock()) {
            if (!Files.exists(complete)) {
                progress.accept("Installing " + String.join(", ", PACKAGES) + " from conda-forge");
                create(root, environment);
                Files.createFile(complete);
            }
            return Optional.of(environment.resolve("bin"));
        } catch (CommandFailed e) {
            progress.accept("micromamba failed, so the control plane is built from source: "
                    + e.stderr().lines().reduce((_, last) -> last).orElse("no message"));
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void create(Path root, Path environment) {
        if (Files.exists(environment)) {
            new Scratch(environment).remove();
        }
        var command = new ArrayList<>(List.of(micromamba.toString(), "create", "--yes", "--quiet", "--root-prefix",
                root.resolve("downloads").toString(), "--prefix", environment.toString(), "--override-channels",
                "--channel", "conda-forge"));
        command.addAll(PACKAGES);
        var _ = Command.run(command, Map.of());
    }
}
