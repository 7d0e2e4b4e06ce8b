package io.quorate.e2e.bench;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The file of {@code e2e/bench --json}. It is rewritten after each result, so that an interrupted benchmark keeps its earlier ones. */
public final class OutageFile {
    private final Optional<Path> file;
    private final ArrayNode cases = JsonNodeFactory.instance.arrayNode();
    private final Map<String, ArrayNode> seconds = new HashMap<>();

    /** @param file empty if no file is wanted */
    public OutageFile(Optional<Path> file) { this.file = file; }

    public void add(String name, Duration outage) {
        seconds.computeIfAbsent(name, _ -> cases.addObject().put("case", name).putArray("outageSeconds"))
                .add(outage.toMillis() / 1000.0);
        if (file.isPresent()) {
            try {
                Files.writeString(file.get(), cases.toPrettyString() + "\n");
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
