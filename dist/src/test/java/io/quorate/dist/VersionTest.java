package io.quorate.dist;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.CommandLine;
import io.quorate.version.Version;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Command;

class VersionTest {

    private static final Path ROOT = Path.of("..");

    @Test
    void programs_chart_image_and_pom_have_one_version() throws IOException {
        var version = Version.NUMBER;

        assertThat(CommandLine.class.getAnnotation(Command.class).version()).containsExactly(version);
        assertThat(Files.readAllLines(ROOT.resolve("charts/quorate/Chart.yaml"))).contains("version: " + version,
                "appVersion: " + version);
        assertThat(ROOT.resolve("Dockerfile")).content().contains("image.version=\"" + version + "\"");
        assertThat(ROOT.resolve("pom.xml")).content().containsPattern("<version>" + version + "(-SNAPSHOT)?</version>");
    }
}
