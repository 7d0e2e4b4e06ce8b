package io.quorate.cli;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.quorate.cli.access.ErrorMessages;
import io.quorate.cli.access.Kubeconfig;
import io.quorate.cli.access.Spelling;
import io.quorate.cli.model.GroupView;
import io.quorate.cli.model.OperatorView;
import io.quorate.cli.text.Terminal;
import io.quorate.core.record.Sentences;
import io.quorate.version.Version;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.logging.Level;
import java.util.logging.Logger;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;
import picocli.CommandLine.UnmatchedArgumentException;

/** The commands. Exit codes: 0 done, 1 refused or not possible, 2 wrongly called. */
@Command(name = "kubectl quorate", mixinStandardHelpOptions = true, version = Version.NUMBER, description = "Administer Quorate. The commands use your kubeconfig and your credentials, as"
        + " kubectl does.")
public final class CommandLine {

    private static final List<Class<?>> COMMANDS = List.of(Status.class, Explain.class, History.class, Move.class,
            SetRun.Pause.class, SetRun.Resume.class, Simulate.class,
            Dashboard.class, ConfirmStopped.class, CheckInstall.class, CheckAgents.class, CheckUninstall.class,
            ApplyCrds.class, PrintVersion.class, Completion.class);

    @Spec
    private CommandSpec spec;

    @Option(names = "--context", scope = ScopeType.INHERIT, paramLabel = "NAME", description = "The kubeconfig context to use. Default: the current context")
    private String context;

    @Option(names = "--kubeconfig", scope = ScopeType.INHERIT, paramLabel = "FILE", description = "The kubeconfig file to use. Default: $KUBECONFIG, or ~/.kube/config")
    private Path kubeconfig;

    private CommandLine() {}

    public static void main(String[] args) {
        // The commands print their own errors, so library logs would only repeat them.
        Logger.getLogger("").setLevel(Level.OFF);
        var charset = StandardCharsets.UTF_8;
        System.exit(run(new PrintWriter(System.out, true, charset), new PrintWriter(System.err, true, charset), args));
    }

    /** Runs a command, and returns its exit code. */
    public static int run(PrintWriter out, PrintWriter err, String... args) {
        if (args.length > 0 && args[0].equals(Complete.COMMAND)) {
            new Complete(List.of(args).subList(1, args.length)).lines(commands().getCommandSpec())
                    .forEach(out::println);
            return 0;
        }
        // picocli needs time to inspect each command, so it gets only the one that is called.
        var called = COMMANDS.stream()
                .filter(command -> args.length > 0 && command.getAnnotation(Command.class).name().equals(args[0]))
                .toList();
        return commands(called.isEmpty() ? COMMANDS : called).setOut(out).setErr(err).setExpandAtFiles(false)
                .setParameterExceptionHandler((e, _) -> fail(e.getCommandLine(), usageError(e), 2))
                .setExecutionExceptionHandler((e, line, _) -> fail(line, ErrorMessages.describe(e), 1)).execute(args);
    }

    static picocli.CommandLine commands() { return commands(COMMANDS); }

    private static picocli.CommandLine commands(List<Class<?>> commands) {
        var root = new picocli.CommandLine(new CommandLine());
        commands.forEach(root::addSubcommand);
        return root;
    }

    private static String usageError(ParameterException e) {
        var command = e.getCommandLine();
        var suggestion = e instanceof UnmatchedArgumentException unmatched && !unmatched.getUnmatched().isEmpty()
                ? Spelling.suggest(unmatched.getUnmatched().getFirst(),
                        (unmatched.isUnknownOption() ? command.getCommandSpec().optionsMap() : command.getSubcommands())
                                .keySet())
                : "";
        return Sentences.join(e.getMessage().replaceFirst("^Error: ", ""),
                "See " + command.getCommandSpec().qualifiedName() + " --help.") + suggestion;
    }

    private static int fail(picocli.CommandLine command, String message, int exitCode) {
        command.getErr().println(Terminal.printable(message));
        return exitCode;
    }

    Kubeconfig kubeconfig() { return new Kubeconfig(Optional.ofNullable(kubeconfig), Optional.ofNullable(context)); }

    KubernetesClient client() { return kubeconfig().connect(); }

    Terminal terminal() { return Terminal.of(spec.commandLine().getOut(), spec.commandLine().getErr()); }

    void warnIfStale(GroupView group, OperatorView operator) {
        operator.warnings().forEach(terminal()::warn);
        if (group.stale()) {
            terminal().warn("The operator has not reconciled the current spec of " + group.name()
                    + " yet, so its status is out of date.");
        }
    }
}
