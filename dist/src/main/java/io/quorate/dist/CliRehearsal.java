package io.quorate.dist;

import io.fabric8.kubernetes.client.Config;
import io.quorate.cli.CommandLine;
import io.quorate.port.client.Connection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The training run for the AOT cache of the command line. It runs the part of its startup that needs no API server.
 */
final class CliRehearsal {

    private CliRehearsal() {}

    /** @param manifests files to deserialise, in place of responses from the API server */
    public static void main(String[] manifests) throws IOException {
        try (var client = Connection.to(Config.empty()).build()) {
            for (var manifest : manifests) {
                try (var objects = Files.newInputStream(Path.of(manifest))) {
                    client.load(objects).items();
                }
            }
        }
        CommandLine.main(new String[]{"--help"});
    }
}
