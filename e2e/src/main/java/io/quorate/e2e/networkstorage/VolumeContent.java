package io.quorate.e2e.networkstorage;

import java.util.List;

/**
 * What the server stores for a volume at one moment.
 *
 * @param digest the SHA-256 of the whole RBD image, or of the names, times and contents in the NFS directory
 * @param consistent false if fsck finds errors in an RBD image
 * @param writers the distinct lines in the workload's files, which are UIDs of pods
 */
public record VolumeContent(String digest, boolean consistent, List<String> writers) {

    /** Parses the output of {@code server.sh inspect}. */
    static VolumeContent parse(String output) {
        var lines = output.lines().toList();
        return new VolumeContent(lines.get(0), lines.get(1).equals("consistent"),
                List.copyOf(lines.subList(2, lines.size())));
    }
}
