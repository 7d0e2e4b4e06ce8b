package io.quorate.agent.sync;

import io.quorate.agent.host.AtomicFile;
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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What the operator has told this node last, a file for each group: so it counts while the operator is away, too, and after a
 * power cut.
 */
public final class AssignmentStore {

    private static final Logger LOG = LoggerFactory.getLogger(AssignmentStore.class);

    /** @param removed groups of which nothing stands there any more */
    public record Changes(List<Assignment> updated, Set<String> removed) {}

    private final Path folder;
    /** As it was read last, by group. */
    private final Map<String, String> known = new HashMap<>();
    /** Nobody else writes here: while this is not set, there is nothing to read. */
    private final AtomicBoolean changed = new AtomicBoolean(true);

    public AssignmentStore(Path folder) throws IOException {
        this.folder = Files.createDirectories(folder);
    }

    /** Writes it down, unless it stands there already. */
    public void put(Assignment duty) throws IOException {
        var file = folder.resolve(duty.groupUid());
        var text = AssignmentJson.write(duty);
        if (!Files.exists(file) || !AtomicFile.read(file).equals(text)) {
            try {
                AtomicFile.write(file, text);
            } finally {
                changed.set(true);
            }
        }
    }

    void remove(String group) throws IOException {
        try {
            AtomicFile.delete(folder.resolve(group));
        } finally {
            changed.set(true);
        }
    }

    /** What has changed since it was asked last. What can't be read is told of once, and what stood there before counts. */
    public Changes pollChanges() throws IOException {
        try {
            return changed.getAndSet(false) ? read() : new Changes(List.of(), Set.of());
        } catch (IOException e) {
            changed.set(true);
            throw e;
        }
    }

    private Changes read() throws IOException {
        var told = new ArrayList<Assignment>();
        var gone = new HashSet<>(known.keySet());
        try (var files = Files.newDirectoryStream(folder, f -> !AtomicFile.isTemporary(f))) {
            for (var file : files) {
                var group = file.getFileName().toString();
                gone.remove(group);
                try {
                    var text = AtomicFile.read(file);
                    if (!text.equals(known.put(group, text))) {
                        told.add(AssignmentJson.read(text));
                    }
                } catch (NoSuchFileException _) {
                    gone.add(group);
                } catch (RuntimeException e) {
                    LOG.error("{}: {}; the operator will tell it again", file, e.getMessage());
                }
            }
        } catch (DirectoryIteratorException e) {
            throw e.getCause();
        }
        known.keySet().removeAll(gone);
        return new Changes(told, gone);
    }

    /** What stands there of a group is news again. */
    public void redeliver(String group) {
        known.remove(group);
        changed.set(true);
    }
}
