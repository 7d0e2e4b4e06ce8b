package io.quorate.e2e.binaries;

import io.quorate.e2e.process.Command;
import io.quorate.e2e.process.CommandFailed;
import io.quorate.e2e.process.Unmet;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Unpacks Debian's packages into the cache, without installing them on this machine. */
public final class DebianPackages {

    private DebianPackages() {}

    /**
     * Runs {@code realnodes/NAME/make.sh}, unless the cache has its result already, and returns the directory of that result.
     *
     * @throws Unmet if the packages are unavailable
     */
    public static Path unpack(String name) {
        var script = Binaries.source().resolveSibling("realnodes").resolve(name).resolve("make.sh");
        var dir = Binaries.cache().resolve(name);
        try {
            // The script copies itself here as its last step, which marks the cache entry as complete.
            var marker = dir.resolve("make.sh");
            if (!Files.exists(marker) || Files.mismatch(marker, script) >= 0) {
                Files.createDirectories(dir);
                Files.deleteIfExists(marker);
                Command.run(List.of("/bin/sh", script.toString(), dir.toString()), Map.of());
            }
            return dir;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (CommandFailed e) {
            throw new Unmet("this test needs packages from Debian: " + e.getMessage());
        }
    }
}
