package io.quorate.cli;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.quorate.api.v1alpha1.Relocation;
import io.quorate.cli.model.GroupView;
import io.quorate.cli.text.Terminal;
import io.quorate.observe.policy.Durations;
import io.quorate.port.objects.Unreadable;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Creates or deletes a Relocation. */
@Command(name = "move", mixinStandardHelpOptions = true, description = {
        "Move a group to another of its nodes. It stops on the old node before it starts on the new one."})
final class Move extends Subcommand.ForGroups implements Callable<Integer> {

    private static final Duration MAX_STAY = Duration.ofDays(365);

    @Mixin
    private OutputOption output;

    @Parameters(paramLabel = "GROUP", description = "The name of the group.")
    private String name;

    @ArgGroup(multiplicity = "1")
    private Action action;

    @Option(names = "--for", paramLabel = "DURATION", defaultValue = "1h", description = "How long the group is kept there, for example 30m or 2h. Default: ${DEFAULT-VALUE}")
    private String stay;

    @Option(names = "--dry-run", description = "Say what would happen and print the Relocation, but change nothing.")
    private boolean dryRun;

    @Option(names = "--wait", arity = "0..1", defaultValue = "true", fallbackValue = "true", paramLabel = "true|false", description = "Follow the move until it is complete. Default: true")
    private boolean follow;

    static final class Action {
        @Option(names = "--to", paramLabel = "NODE", description = "Move the group to this node.")
        private String to;

        @Option(names = "--away", description = "Move the group off its current node, to its next one.")
        private boolean away;

        @Option(names = "--cancel", description = "Delete the group's Relocation. Its spec applies again.")
        private boolean cancel;
    }

    @Override
    public Integer call() throws InterruptedException {
        var until = Instant.now().plus(duration()).truncatedTo(ChronoUnit.SECONDS);
        var terminal = parent.terminal();
        // With -o json or yaml, stdout carries only the object.
        var messages = output.isData() || dryRun
                ? new Terminal(terminal.err(), terminal.err(), false, false)
                : terminal;
        try (var client = parent.client()) {
            var declared = namespaces.scope().group(client, name);
            var group = GroupView.of(declared);
            var current = relocations(client, group);
            if (action.cancel) {
                cancel(client, current, messages);
                return 0;
            }
            var request = new MoveRequest(declared, action.away ? Optional.empty() : Optional.of(action.to), until);
            request.check(current);
            parent.warnIfStale(group, operator.lease().read(client));
            messages.println(request.effect());
            var relocation = request.relocation();
            var created = client.resource(relocation).dryRun(dryRun).create();
            output.print(terminal, dryRun ? relocation : created,
                    () -> terminal.out().println(dryRun
                            ? client.getKubernetesSerialization().asYaml(relocation).strip()
                            : "Created Relocation " + created.getMetadata().getName() + "."));
            if (!dryRun && follow) {
                new MoveProgress(client, created, group, messages).follow();
                messages.println(request.afterwards());
            }
            return 0;
        }
    }

    private Duration duration() {
        try {
            var duration = Durations.parse(stay);
            if (duration.compareTo(Duration.ofMinutes(1)) >= 0 && duration.compareTo(MAX_STAY) <= 0) {
                return duration;
            }
        } catch (IllegalArgumentException _) {
            // The message below covers it.
        }
        throw new ParameterException(spec.commandLine(),
                "--for " + stay + ": use a duration from 1m to " + MAX_STAY.toHours() + "h, such as 30m or 2h");
    }

    private void cancel(KubernetesClient client, List<Relocation> current, Terminal messages) {
        if (current.isEmpty()) {
            messages.println(name + " has no Relocation, so there is nothing to cancel.");
        }
        for (var relocation : current) {
            client.resource(relocation).dryRun(dryRun).delete();
            messages.println((dryRun ? "Would delete" : "Deleted") + " Relocation " + relocation.getMetadata().getName()
                    + ". A move that has begun is not undone.");
        }
    }

    /** Returns the group's Relocations that have not ended. */
    static List<Relocation> relocations(KubernetesClient client, GroupView group) {
        return Unreadable.without(client.resources(Relocation.class).inNamespace(group.namespace()).list().getItems())
                .stream()
                .filter(relocation -> relocation.getSpec().group().equals(group.name())
                        && (relocation.getStatus() == null || relocation.getStatus().completionTime() == null))
                .toList();
    }
}
