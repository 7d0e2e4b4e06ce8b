package io.quorate.dist;

import io.fabric8.kubernetes.client.Config;
import io.quorate.cli.CommandLine;
import io.quorate.port.client.Connection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * What the operator and the commands begin with, as far as it needs no API server. While it runs Java notes what to keep in
 * the package's AOT cache.
 */
final class Rehearsal {

    private Rehearsal() {}

    /** @param manifests files that are read as the API server's answers are */
    public static void main(String[] manifests) throws IOException {
        try (var client = Connection.to(Config.empty()).build()) {
            for (var manifest : manifests) {
                try (var objects = Files.newInputStream(Path.of(manifest))) {
                    client.load(objects).items();
                }
            }
        }
        System.exit(CommandLine.run("--help"));
    }
}
