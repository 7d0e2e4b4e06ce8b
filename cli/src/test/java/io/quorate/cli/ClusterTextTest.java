package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.quorate.cli.text.Terminal;
import io.quorate.core.reason.Kubectl;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Text from the cluster stays text, in a terminal and in a shell. */
class ClusterTextTest {

    @Test
    void a_message_cannot_control_the_terminal_and_colour_needs_one() {
        assertThat(printed(false)).isEqualTo("a [2J b c" + System.lineSeparator());
        assertThat(printed(true)).isEqualTo("\033[31ma [2J b c\033[0m" + System.lineSeparator());
    }

    private static String printed(boolean colour) {
        var out = new StringWriter();
        new Terminal(new PrintWriter(out, true), new PrintWriter(out, true), colour, colour).println(Terminal.Style.BAD,
                "a\033[2J\nb" + Character.toString(0x202e) + "c");
        return out.toString();
    }

    @Test
    void a_boot_id_is_one_word_of_the_suggested_command() throws IOException {
        var bootId = "x'; echo $(id) `id` \"";
        var command = Kubectl.confirmStopped("w1", bootId).command();

        var shell = new ProcessBuilder("sh", "-c", "kubectl() { printf '%s' \"$5\"; }; " + command).start();

        assertThat(shell.getInputStream()).hasContent(bootId);
    }

    @ParameterizedTest
    @CsvSource({"meta.helm.sh/release-name, Helm", "helm.toolkit.fluxcd.io/name, Flux",
            "kustomize.toolkit.fluxcd.io/name, Flux", "argocd.argoproj.io/tracking-id, Argo CD", "team, "})
    void deployment_tools_are_recognized(String key, String tool) {
        assertThat(SetRun.manager(new ObjectMetaBuilder().addToAnnotations(key, "db").build()))
                .isEqualTo(Optional.ofNullable(tool));
    }
}
