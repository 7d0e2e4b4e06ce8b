package io.quorate.cli;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.quorate.cli.text.Terminal;
import java.io.UncheckedIOException;
import picocli.CommandLine.Option;

/** kubectl's option for the output format. */
final class OutputOption {

    enum Format {
        wide, json, yaml
    }

    @Option(names = {"-o",
            "--output"}, paramLabel = "FORMAT", description = "The output format: ${COMPLETION-CANDIDATES}")
    private Format format;

    boolean isWide() { return format == Format.wide; }

    boolean isData() { return format == Format.json || format == Format.yaml; }

    /** Prints the value as JSON or YAML if one of them was asked for, and runs {@code text} otherwise. */
    void print(Terminal terminal, Object value, Runnable text) {
        if (!isData()) {
            text.run();
            return;
        }
        try {
            var writer = format == Format.yaml
                    ? new YAMLMapper().writer()
                    : new ObjectMapper().writerWithDefaultPrettyPrinter();
            terminal.out().println(writer.writeValueAsString(value).strip());
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }
}
