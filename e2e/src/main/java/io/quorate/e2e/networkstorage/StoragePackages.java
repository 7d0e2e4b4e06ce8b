package io.quorate.e2e.networkstorage;

import io.quorate.e2e.binaries.DebianPackages;
import io.quorate.e2e.process.Unmet;
import java.nio.file.Path;

/**
 * The servers and clients of the network storage.
 *
 * @param usr Debian's Ceph and NFS-Ganesha, which a node mounts over its {@code /usr}
 */
public record StoragePackages(Path usr) {

    /**
     * Downloads what the cache lacks.
     *
     * @throws Unmet if that fails
     */
    public static StoragePackages prepare() {
        return new StoragePackages(DebianPackages.unpack("servers").resolve("root/usr"));
    }
}
