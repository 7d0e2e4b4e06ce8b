package io.quorate.e2e.group;

/** A claim whose volume is accessible only from the nodes with one label, as a zonal disk is. */
final class PinnedVolume {

    /** The line to append to the pod spec of a workload. */
    static final String IN_POD_TEMPLATE = "      volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]\n";

    private PinnedVolume() {}

    static String manifests(String label, String value) {
        return """
                apiVersion: v1
                kind: PersistentVolume
                metadata: {name: $0}
                spec:
                  capacity: {storage: 1Gi}
                  accessModes: [ReadWriteOnce]
                  csi: {driver: disk.example.com, volumeHandle: $0}
                  nodeAffinity:
                    required: {nodeSelectorTerms: [{matchExpressions: [{key: %s, operator: In, values: [%s]}]}]}
                ---
                apiVersion: v1
                kind: PersistentVolumeClaim
                metadata: {name: data}
                spec: {storageClassName: "", volumeName: $0, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
                """.formatted(label, value);
    }
}
