package io.quorate.port.cache;

import io.fabric8.kubernetes.api.model.HasMetadata;

/** Interprets the metadata of one version of a Kubernetes object. */
final class ObjectVersions {

    private ObjectVersions() {}

    /** Compares two versions of the same object by their numeric resourceVersion. */
    static boolean isNewer(HasMetadata object, HasMetadata than) {
        return number(object) > number(than);
    }

    private static long number(HasMetadata object) {
        return Long.parseLong(object.getMetadata().getResourceVersion());
    }

    /** Returns false for the last version of a deleted object: one that has neither a finalizer nor a grace period left. */
    static boolean exists(HasMetadata object) {
        var meta = object.getMetadata();
        return meta.getDeletionTimestamp() == null || !meta.getFinalizers().isEmpty()
                || meta.getDeletionGracePeriodSeconds() != null && meta.getDeletionGracePeriodSeconds() > 0;
    }
}
