package io.quorate.e2e.networkstorage;

/** A volume on the {@link StorageServer}. Its name is that of its RBD image or NFS directory, and of its PersistentVolume. */
public record NetworkVolume(String name, Kind kind) {

    public static final String CLAIM = "data";
    private static final String MANIFEST = """
            apiVersion: v1
            kind: PersistentVolume
            metadata: {name: %1$s}
            spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], %2$s}
            ---
            apiVersion: v1
            kind: PersistentVolumeClaim
            metadata: {namespace: %3$s, name: %4$s}
            spec:
              accessModes: [ReadWriteOnce]
              resources: {requests: {storage: 1Gi}}
              storageClassName: ""
              volumeName: %1$s
            """;

    /** The protocol, with the file system of an image or the version of NFS. */
    public enum Kind {
        RBD_EXT4("ext4"), RBD_XFS("xfs"), NFS_3("nfs"), NFS_4("nfs");

        final String fsType;

        Kind(String fsType) { this.fsType = fsType; }
    }

    /** Returns the PersistentVolume, and the {@link #CLAIM} for it. */
    public String manifest(String namespace, StorageServer server) {
        var source = switch (kind) {
            case RBD_EXT4, RBD_XFS ->
                "csi: {driver: %s, volumeHandle: %s, fsType: %s}".formatted(StorageClients.DRIVER, name, kind.fsType);
            case NFS_3 -> nfs(server, "vers=3, proto=tcp, nolock");
            case NFS_4 -> nfs(server, "vers=4.1");
        };
        return MANIFEST.formatted(name, source, namespace, CLAIM);
    }

    /** With the option {@code addr}, the kernel mounts the volume even if the node has no {@code mount.nfs}. */
    private String nfs(StorageServer server, String options) {
        return "nfs: {server: %1$s, path: %2$s/%3$s}, mountOptions: [hard, addr=%1$s, %4$s]"
                .formatted(server.address(), StorageServer.EXPORT, name, options);
    }
}
