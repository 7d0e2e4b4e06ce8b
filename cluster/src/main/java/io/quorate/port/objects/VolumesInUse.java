package io.quorate.port.objects;

import io.quorate.port.Api;
import io.quorate.port.ApiException;
import java.util.Collections;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes volumes from a lost Node's {@code status.volumesInUse}, which its kubelet can no longer do. While a volume is listed there, the
 * attach/detach controller notices its deleted attachment only at a sync, once a minute.
 */
public final class VolumesInUse {

    private static final Logger LOG = LoggerFactory.getLogger(VolumesInUse.class);

    private VolumesInUse() {}

    /** Only logs a failure: the volumes then follow later, which is no reason to hold up a failover. */
    public static void release(Api api, String node, List<CsiVolume> volumes) {
        if (volumes.isEmpty()) {
            return;
        }
        try {
            var names = volumes.stream().map(CsiVolume::uniqueName).toList();
            var inUse = api.volumesInUse(node);
            while (!Collections.disjoint(inUse, names)) {
                inUse = tryRemove(api, node, inUse, names);
            }
        } catch (ApiException e) {
            LOG.warn("Cannot update status.volumesInUse of node {}, so its volumes may need another minute to move: {}",
                    node, e.getMessage());
        }
    }

    /** Returns the list after the attempt. The other groups of that node change it at the same time. */
    private static List<String> tryRemove(Api api, String node, List<String> inUse, List<String> names) {
        var remaining = inUse.stream().filter(name -> !names.contains(name)).toList();
        try {
            api.replaceVolumesInUse(node, inUse, remaining);
            return remaining;
        } catch (ApiException e) {
            var current = api.volumesInUse(node);
            if (current.equals(inUse)) {
                throw e;
            }
            return current;
        }
    }
}
