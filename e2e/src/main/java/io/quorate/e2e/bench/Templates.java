package io.quorate.e2e.bench;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;

/** Fills in the manifests and scripts of this package. */
final class Templates {

    private Templates() {}

    /** Writes a template to a directory as an executable file, with each {@code $KEY} replaced by its value. */
    static Path write(String name, Path dir, Map<String, String> values) {
        try (var template = Templates.class.getResourceAsStream(name)) {
            var text = new String(template.readAllBytes(), StandardCharsets.UTF_8);
            for (var value : values.entrySet()) {
                text = text.replace("$" + value.getKey(), value.getValue());
            }
            return Files.setPosixFilePermissions(Files.writeString(dir.resolve(name), text),
                    PosixFilePermissions.fromString("rwxr-xr-x"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
