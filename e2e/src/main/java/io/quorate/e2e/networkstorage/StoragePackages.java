package io.quorate.e2e.networkstorage;

import io.quorate.e2e.binaries.Binaries;
import io.quorate.e2e.binaries.DebianPackages;
import io.quorate.e2e.binaries.GoModule;
import io.quorate.e2e.process.Unmet;
import java.nio.file.Path;
import java.util.List;

/**
 * The programs of the network storage.
 *
 * @param usr Debian's Ceph and NFS-Ganesha, which a node mounts over its {@code /usr}
 * @param mounter the CSI node plugin for RBD
 */
public record StoragePackages(Path usr, Path mounter) {

    /**
     * Downloads and builds what the cache lacks.
     *
     * @throws Unmet if that fails
     */
    public static StoragePackages prepare() {
        var module = new GoModule(Binaries.source().resolveSibling("realnodes").resolve("mounter"), Binaries.cache(),
                Binaries.LDFLAGS, List.of("quorate.io/e2e/realnodes/mounter"));
        GoModule.buildMissing(List.of(module), "mounter", 1, System.out::println);
        return new StoragePackages(DebianPackages.unpack("servers").resolve("root/usr"), module.binary("mounter"));
    }
}
