package io.quorate.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.reason.Reason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Keeps the table in {@code docs/reasons.md} equal to the enum. {@code -Dcorpus.write=true} regenerates it. */
class ReasonsPageTest {

    private static final Path PAGE = Path.of("../docs/reasons.md");
    private static final String HEADER = "| reason | severity | meaning |\n|---|---|---|\n";

    @Test
    void the_page_lists_each_reason_with_its_severity_and_description() throws IOException {
        var page = Files.readString(PAGE);
        var expected = page.substring(0, page.indexOf(HEADER)) + HEADER
                + Arrays.stream(Reason.values()).map(ReasonsPageTest::row).collect(Collectors.joining());
        if (Boolean.getBoolean("corpus.write")) {
            Files.writeString(PAGE, expected);
        }

        assertThat(PAGE).hasContent(expected);
    }

    private static String row(Reason reason) {
        var severity = switch (reason.severity()) {
            case INFO -> "";
            case WARNING -> "warning";
            case NEEDS_PERSON -> "needs a person";
        };
        return "| `" + reason + "` | " + severity + " | " + reason.description() + " |\n";
    }
}
