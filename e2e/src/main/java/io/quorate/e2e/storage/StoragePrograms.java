package io.quorate.e2e.storage;

import io.quorate.e2e.binaries.Binaries;
import io.quorate.e2e.binaries.GoModule;
import java.nio.file.Path;
import java.util.List;

/** Builds the programs of the test storage on first use. */
public final class StoragePrograms {

    private StoragePrograms() {}

    public static Path driver() { return build("storage", "quorate.io/e2e/realnodes/", "storage", 1); }

    static Path attacher() {
        return build("attacher", "github.com/kubernetes-csi/external-attacher/v4/cmd/", "csi-attacher", 3);
    }

    private static synchronized Path build(String directory, String packagePrefix, String program, int minutes) {
        var module = new GoModule(Binaries.source().resolveSibling("realnodes").resolve(directory), Binaries.cache(),
                Binaries.LDFLAGS, List.of(packagePrefix + program));
        GoModule.buildMissing(List.of(module), program, minutes, System.out::println);
        return module.binary(program);
    }
}
