package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixture.ReleasedSamples;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that every released command and option still exists. Each sample is the help text of one command, or of the top level. */
class ReleasedCommandsTest {

    private static final Pattern OPTION = Pattern.compile("(?m)^ +(?:-\\w, )?(--[\\w-]+)(\\S*)");
    private static final Pattern PARAMETER = Pattern.compile("(?m)^ {6}\\[?([A-Z]+)]? ");
    private static final Pattern COMMAND = Pattern.compile("(?m)^  ([a-z][\\w-]+)  ");
    private static final String TOP_LEVEL = "quorate";

    static List<Path> help() { return ReleasedSamples.files("help/*.txt"); }

    @ParameterizedTest
    @MethodSource("help")
    void each_released_command_still_exists_with_its_options(Path file) throws IOException {
        var helpText = Files.readString(file);
        var name = file.getFileName().toString().replace(".txt", "");
        var root = CommandLine.commands();
        var command = name.equals(TOP_LEVEL) ? root : root.getSubcommands().get(name);

        assertThat(command).as(name).isNotNull();
        assertThat(OPTION.matcher(helpText).results().toList()).isNotEmpty().allSatisfy(option -> assertThat(
                command.getCommandSpec().findOption(option.group(1))).as(option.group(1)).isNotNull()
                .returns(arity(option.group(2)), o -> o.arity().toString()));
        assertThat(command.getCommandSpec().positionalParameters()).extracting(p -> p.paramLabel())
                .containsExactlyElementsOf(PARAMETER.matcher(helpText).results().map(p -> p.group(1)).toList());
        if (name.equals(TOP_LEVEL)) {
            assertThat(COMMAND.matcher(helpText).results().map(c -> c.group(1)).toList()).isNotEmpty()
                    .allSatisfy(c -> assertThat(root.getSubcommands()).containsKey(c));
        }
    }

    /** Returns how many values an option takes, given what follows its name in the help text. */
    private static String arity(String value) {
        if (value.isEmpty()) {
            return "0";
        }
        return value.startsWith("[") ? "0..1" : value.endsWith("...") ? "1..*" : "1";
    }
}
