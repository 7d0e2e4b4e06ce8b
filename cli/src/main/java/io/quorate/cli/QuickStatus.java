package io.quorate.cli;

import io.quorate.cli.access.Kubeconfig;
import io.quorate.cli.access.KubectlReader;
import io.quorate.cli.access.LeaderLease;
import io.quorate.cli.access.Namespaces;
import io.quorate.cli.model.ClusterView;
import io.quorate.cli.text.StatusText;
import io.quorate.cli.text.Terminal;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;

/**
 * Runs the commonest forms of {@code status} without picocli, whose classes are too old for the AOT cache and take twice as long to load as
 * kubectl takes to run. The archive's launcher tries this class first, and runs {@link CommandLine} if it declines.
 */
public final class QuickStatus {

    /** {@code EX_TEMPFAIL}. Nothing has been printed. */
    private static final int DECLINED = 75;

    private QuickStatus() {}

    public static void main(String[] args) {
        var view = read(List.of(args));
        if (view.isEmpty()) {
            System.exit(DECLINED);
        }
        var terminal = Terminal.of(new PrintWriter(System.out, true, StandardCharsets.UTF_8),
                new PrintWriter(System.err, true, StandardCharsets.UTF_8));
        new StatusText(terminal, false).print(view.get());
        view.get().operator().warnings().forEach(terminal::warn);
    }

    private static Optional<ClusterView> read(List<String> args) {
        var words = new ArrayDeque<String>();
        args.forEach(arg -> Collections.addAll(words, arg.startsWith("--") ? arg.split("=", 2) : new String[]{arg}));
        var all = words.removeFirstOccurrence("-A");
        var options = new HashMap<String, String>();
        if (!"status".equals(words.poll())) {
            return Optional.empty();
        }
        while (!words.isEmpty()) {
            var option = words.poll();
            if (!List.of("-n", "--context", "--kubeconfig").contains(option) || words.isEmpty()
                    || words.peek().startsWith("-") || options.put(option, words.poll()) != null) {
                return Optional.empty();
            }
        }
        var lease = new LeaderLease(System.getenv().getOrDefault("QUORATE_NAMESPACE", LeaderLease.DEFAULT_NAMESPACE),
                LeaderLease.DEFAULT_NAME);
        if (!Namespaces.isName(options.getOrDefault("-n", "default")) || !Namespaces.isName(lease.namespace())) {
            return Optional.empty();
        }
        return new KubectlReader(new Kubeconfig(Optional.ofNullable(options.get("--kubeconfig")).map(Path::of),
                Optional.ofNullable(options.get("--context"))))
                .read(new Namespaces(Optional.ofNullable(options.get("-n")), all), lease)
                .filter(view -> !view.groups().isEmpty());
    }
}
