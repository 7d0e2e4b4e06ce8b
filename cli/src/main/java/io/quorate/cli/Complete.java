package io.quorate.cli;

import io.quorate.api.v1alpha1.OwnerStatus;
import io.quorate.cli.access.Kubeconfig;
import io.quorate.cli.access.KubectlReader;
import io.quorate.cli.model.GroupView;
import io.quorate.cli.text.Terminal;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import io.quorate.cli.access.Namespaces;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Answers {@code __complete WORDS...} in the protocol that kubectl uses for its plugins: one candidate a line, and then a directive. */
final class Complete {

    static final String COMMAND = "__complete";
    private static final String FILES = ":0";
    private static final String NO_FILES = ":4";

    private final List<String> typed;
    private final String partial;

    /** @param words the arguments so far. The last one is being typed, and may be empty */
    Complete(List<String> words) {
        typed = words.isEmpty() ? words : words.subList(0, words.size() - 1);
        partial = words.isEmpty() ? "" : words.getLast();
    }

    List<String> lines(CommandSpec root) {
        var command = typed.stream().filter(root.subcommands()::containsKey).findFirst()
                .map(name -> root.subcommands().get(name).getCommandSpec()).orElse(root);
        var equals = partial.startsWith("--") ? partial.indexOf('=') : -1;
        var option = Optional
                .ofNullable(equals > 0
                        ? partial.substring(0, equals)
                        : typed.isEmpty() || partial.startsWith("-") ? null : typed.getLast())
                .map(command.optionsMap()::get).filter(candidate -> candidate.arity().min() > 0);
        if (option.filter(candidate -> candidate.paramLabel().equals("FILE")).isPresent()) {
            return List.of(FILES);
        }
        var candidates = option.map(this::values)
                .orElseGet(() -> partial.startsWith("-")
                        ? command.options().stream().map(OptionSpec::longestName)
                        : command.equals(root)
                                ? root.subcommands().keySet().stream()
                                : command.positionalParameters().stream().flatMap(this::values));
        return Stream.concat(candidates.filter(word -> word.startsWith(partial.substring(equals + 1))).distinct()
                .sorted().map(Terminal::printable), Stream.of(NO_FILES)).toList();
    }

    private Stream<String> values(ArgSpec argument) {
        if (argument.completionCandidates() != null) {
            return StreamSupport.stream(argument.completionCandidates().spliterator(), false);
        }
        var isNamespace = argument instanceof OptionSpec option && option.longestName().equals("--namespace");
        if (!isNamespace && !Set.of("GROUP", "NODE").contains(argument.paramLabel())) {
            return Stream.empty();
        }
        var isGroup = argument.paramLabel().equals("GROUP");
        var namespace = given("--namespace").or(() -> given("-n"));
        var groups = new KubectlReader(new Kubeconfig(given("--kubeconfig").map(Path::of), given("--context")))
                .groups(new Namespaces(namespace,
                        isNamespace || typed.contains("-A") || !isGroup && namespace.isEmpty()));
        if (isNamespace || isGroup) {
            return groups.stream().map(isGroup ? GroupView::name : GroupView::namespace);
        }
        var named = groups.stream().filter(group -> typed.contains(group.name())).toList();
        return (named.isEmpty() ? groups : named).stream().flatMap(group -> group.owners().stream())
                .map(OwnerStatus::node);
    }

    private Optional<String> given(String option) {
        return IntStream.range(0, typed.size()).boxed()
                .flatMap(i -> typed.get(i).startsWith(option + "=")
                        ? Stream.of(typed.get(i).substring(option.length() + 1))
                        : typed.get(i).equals(option) ? typed.stream().skip(i + 1L).limit(1) : Stream.empty())
                .findFirst();
    }
}
