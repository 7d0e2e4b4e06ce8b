package io.quorate.agent.freeze;

import io.quorate.agent.host.DiskSpace;
import io.quorate.agent.host.PodFiles;
import io.quorate.wire.Permit;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** The permits of the pods that were admitted on this node, one file per pod UID. The agent writes the files and the guard reads them. */
public final class PermitStore {

    private final PodFiles files;
    private final Consumer<String> errors;

    /** @param errors receives a message for each permit file that cannot be read */
    public PermitStore(Path directory, Consumer<String> errors) throws IOException {
        files = new PodFiles(directory);
        this.errors = errors;
    }

    public synchronized void put(String podUid, Permit permit) throws IOException {
        files.put(podUid, permit.format());
    }

    /** Returns why no permit can be created for another pod, or empty if one can. */
    public Optional<String> problem() {
        return DiskSpace.problem(files.directory());
    }

    /** Replaces an existing permit. Does nothing if the pod has terminated and its permit has been removed. */
    public synchronized void renew(String podUid, Permit permit) throws IOException {
        if (files.contains(podUid)) {
            put(podUid, permit);
        }
    }

    /** Removes the permit of a pod that has terminated. */
    public synchronized void remove(String podUid) throws IOException {
        files.remove(podUid);
    }

    /**
     * Returns the permits by pod UID. The value is empty for a pod whose file is unreadable or malformed.
     *
     * @throws IOException if the directory cannot be listed
     */
    public Map<String, Optional<Permit>> readAll() throws IOException {
        return files.readAll(Permit::parse,
                (podUid, e) -> errors
                        .accept("Cannot read the permit of pod " + podUid + "; treating it as expired: " + e));
    }
}
