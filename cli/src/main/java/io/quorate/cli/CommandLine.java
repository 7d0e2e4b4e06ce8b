package io.quorate.cli;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.quorate.version.Version;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.logging.Level;
import java.util.logging.Logger;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** The commands. Exit codes: 0 done, 1 refused or not possible, 2 wrongly called. */
@Command(name = "kubectl quorate", mixinStandardHelpOptions = true, version = Version.NUMBER, subcommands = {
        ConfirmStopped.class,
        CheckInstall.class,
        CheckAgents.class,
        CheckUninstall.class,
        ApplyCrds.class,
        PrintVersion.class}, description = "Administer Quorate. The commands use your kubeconfig and your credentials, as"
                + " kubectl does.")
public final class CommandLine {

    private static final int PATIENCE_MS = 60_000;

    @Option(names = "--context", scope = ScopeType.INHERIT, paramLabel = "NAME", description = "The kubeconfig context to use. Default: the current context")
    private String context;

    @Option(names = "--kubeconfig", scope = ScopeType.INHERIT, paramLabel = "FILE", description = "The kubeconfig file to use. Default: $KUBECONFIG, or ~/.kube/config")
    private Path kubeconfig;

    private CommandLine() {}

    public static void main(String[] args) {
        System.exit(run(args));
    }

    /** The exit code. */
    public static int run(String... args) {
        // People are told what matters by the commands themselves.
        Logger.getLogger("").setLevel(Level.SEVERE);
        return commands().setExecutionExceptionHandler((e, line, _) -> {
            line.getErr().println(line.getColorScheme().errorText(words(e)));
            return 1;
        }).execute(args);
    }

    static picocli.CommandLine commands() { return new picocli.CommandLine(new CommandLine()); }

    /** As kubectl would connect. In an incident the API server may be slow, and who asks can wait. */
    KubernetesClient client() {
        if (kubeconfig != null && !(Files.isRegularFile(kubeconfig) && Files.isReadable(kubeconfig))) {
            throw new IllegalArgumentException(
                    "--kubeconfig " + kubeconfig + ": cannot read the file; check its path and permissions");
        }
        var config = kubeconfig == null
                ? Config.autoConfigure(context)
                : Config.fromKubeconfig(context, kubeconfig.toFile());
        if (kubeconfig != null && context == null && config.getCurrentContext() == null) {
            throw new IllegalArgumentException(
                    "--kubeconfig " + kubeconfig + ": the file has no current context; select one with --context");
        }
        if (context != null && (config.getCurrentContext() == null
                || !context.equals(config.getCurrentContext().getName()))) {
            throw new IllegalArgumentException("--context " + context
                    + ": the kubeconfig has no such context; list the contexts with kubectl config get-contexts");
        }
        config.setConnectionTimeout(PATIENCE_MS);
        config.setRequestTimeout(PATIENCE_MS);
        return new KubernetesClientBuilder().withConfig(config).build();
    }

    private static String words(Exception e) {
        return switch (e) {
            case KubernetesClientException refused when refused.getStatus() != null -> refused.getStatus().getMessage();
            case KubernetesClientException unanswered when unanswered.getCause() != null ->
                "Cannot reach the API server (" + root(unanswered) + "); check its address with kubectl cluster-info";
            default -> e.getMessage();
        };
    }

    /** What it began with; what stands around it says only that something went wrong. */
    private static Throwable root(Throwable e) {
        return e.getCause() == null ? e : root(e.getCause());
    }
}
