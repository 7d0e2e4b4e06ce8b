package io.quorate.agent.sync;

import io.quorate.agent.host.AtomicFile;
import io.quorate.agent.host.PrivateDirectory;
import io.quorate.wire.Assignment;
import io.quorate.wire.AssignmentJson;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Persists the last assignment received for each group, one file per group UID, so that the agent can vote while the operator is
 * unavailable and after a power failure.
 */
public final class AssignmentStore {

    private static final Logger LOG = LoggerFactory.getLogger(AssignmentStore.class);
    private static final Pattern UID = Pattern.compile("[-A-Za-z0-9]+");

    /** @param removed the UIDs of the groups whose files were deleted */
    public record Changes(List<Assignment> updated, Set<String> removed) {}

    private final Path directory;
    /** The content of each file as last read, by group UID. */
    private final Map<String, String> lastRead = new HashMap<>();
    /** No other process writes to the directory, so it needs to be read only after this object has changed it. */
    private final AtomicBoolean changed = new AtomicBoolean(true);

    public AssignmentStore(Path directory) throws IOException {
        // The assignments contain the keys for vote messages.
        this.directory = PrivateDirectory.create(directory);
    }

    /** Persists the assignment, unless the file already has the same content. */
    public void put(Assignment assignment) throws IOException {
        var file = file(assignment.groupUid());
        var text = AssignmentJson.write(assignment);
        if (!Files.exists(file) || !AtomicFile.read(file).equals(text)) {
            try {
                AtomicFile.write(file, text);
            } finally {
                changed.set(true);
            }
        }
    }

    void remove(String groupUid) throws IOException {
        try {
            AtomicFile.delete(file(groupUid));
        } finally {
            changed.set(true);
        }
    }

    /** The UID comes from the operator, which must not be able to write or delete other files of the node. */
    private Path file(String groupUid) {
        if (!UID.matcher(groupUid).matches()) {
            throw new IllegalArgumentException("The group UID \"" + groupUid
                    + "\" is rejected because it may contain only letters, digits and dashes");
        }
        return directory.resolve(groupUid);
    }

    /** Returns the changes since the last call. A corrupt file is logged once and skipped, so the previous assignment stays in effect. */
    public Changes pollChanges() throws IOException {
        try {
            return changed.getAndSet(false) ? readChanges() : new Changes(List.of(), Set.of());
        } catch (IOException e) {
            changed.set(true);
            throw e;
        }
    }

    private Changes readChanges() throws IOException {
        var updated = new ArrayList<Assignment>();
        var removed = new HashSet<>(lastRead.keySet());
        try (var files = Files.newDirectoryStream(directory, f -> !AtomicFile.isTemporary(f))) {
            for (var file : files) {
                var groupUid = file.getFileName().toString();
                removed.remove(groupUid);
                try {
                    var text = AtomicFile.read(file);
                    if (!text.equals(lastRead.put(groupUid, text))) {
                        updated.add(AssignmentJson.read(text));
                    }
                } catch (NoSuchFileException _) {
                    removed.add(groupUid);
                } catch (RuntimeException e) {
                    LOG.error("Cannot parse the assignment in {}; ignoring it until the operator sends it again: {}",
                            file,
                            e.getMessage());
                }
            }
        } catch (DirectoryIteratorException e) {
            throw e.getCause();
        }
        lastRead.keySet().removeAll(removed);
        return new Changes(updated, removed);
    }

    /** Makes the next {@link #pollChanges} return the group's assignment again. */
    public void redeliver(String groupUid) {
        lastRead.remove(groupUid);
        changed.set(true);
    }
}
