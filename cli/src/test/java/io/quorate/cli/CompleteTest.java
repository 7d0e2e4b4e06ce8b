package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CompleteTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            h                      | history :4
            move db --d            | --dry-run :4
            status -o y            | yaml :4
            status --output=j      | json :4
            completion z           | zsh :4
            status --kubeconfig co | :0
            """)
    void commands_options_and_their_values_are_completed(String words, String lines) {
        assertThat(String.join(" ",
                new Complete(List.of(words.split(" ", -1))).lines(CommandLine.commands().getCommandSpec())))
                .isEqualTo(lines);
    }

    @Test
    void the_bash_script_passes_whole_words_and_drops_the_directive() throws IOException {
        var shell = new ProcessBuilder("bash", "-c", """
                source src/main/resources/io/quorate/cli/completion.bash
                function kubectl-quorate { printf '<%s>\\n' "$@"; echo :4; }
                COMP_LINE='kubectl-quorate explain --namespace=shop '; COMP_POINT=${#COMP_LINE}
                _kubectl_quorate; echo "${COMPREPLY[*]}"
                """).start();

        assertThat(shell.getInputStream()).hasContent("<__complete> <explain> <--namespace=shop> <>");
    }

    @ParameterizedTest
    @ValueSource(strings = {"../bin", "../dist/src/main/bin"})
    void the_program_for_kubectl_is_shipped_beside_the_plugin(Path directory) {
        assertThat(directory.resolve("kubectl_complete-quorate")).isExecutable()
                .hasSameTextualContentAs(Path.of("src/main/resources/io/quorate/cli/completion.kubectl"));
    }
}
