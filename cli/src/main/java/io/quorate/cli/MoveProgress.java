package io.quorate.cli;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.quorate.api.v1alpha1.Relocation;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.cli.model.GroupView;
import io.quorate.cli.model.GroupView.Finding;
import io.quorate.cli.text.Terminal;
import io.quorate.cli.access.ErrorMessages;
import io.quorate.core.record.Sentences;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Follows a Relocation until its group has moved. It polls, so that a restart of the API server does not end it. */
final class MoveProgress {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    private final KubernetesClient client;
    private final Relocation created;
    private final GroupView before;
    private final Terminal terminal;
    private final long start = System.nanoTime();
    private final Set<String> shown = new HashSet<>();

    MoveProgress(KubernetesClient client, Relocation created, GroupView before, Terminal terminal) {
        this.client = client;
        this.created = created;
        this.before = before;
        this.terminal = terminal;
    }

    /** @throws IllegalStateException if the Relocation ends without a move */
    void follow() throws InterruptedException {
        var interrupted = new Thread(
                () -> terminal.println("Stopped watching, but the move goes on. To end it, run kubectl quorate move "
                        + before.name() + " -n " + before.namespace() + " --cancel."));
        Runtime.getRuntime().addShutdownHook(interrupted);
        try {
            while (!hasMoved()) {
                Thread.sleep(POLL_INTERVAL);
            }
        } finally {
            Runtime.getRuntime().removeShutdownHook(interrupted);
        }
    }

    private boolean hasMoved() {
        try {
            return check(client.resource(created).get(), client.resources(ResourceGroup.class)
                    .inNamespace(before.namespace()).withName(before.name()).get());
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_UNAUTHORIZED || e.getCode() == HttpURLConnection.HTTP_FORBIDDEN) {
                throw e;
            }
            show(ErrorMessages.describe(e));
            return false;
        }
    }

    private boolean check(Relocation relocation, ResourceGroup current) {
        if (relocation == null || current == null) {
            throw new IllegalStateException(
                    "The " + (current == null ? "group" : "Relocation") + " was deleted before the move was complete.");
        }
        var group = GroupView.of(current);
        var conditions = relocation.getStatus() == null ? List.<Condition>of() : relocation.getStatus().conditions();
        var moved = Finding.of(conditions, "Moved");
        var arrived = created.getSpec().to() == null
                ? !group.activeNode().equals(before.activeNode())
                : group.activeNode().equals(created.getSpec().to());
        group.history().stream()
                .filter(entry -> entry.epoch() > before.epoch() && !entry.evidence().isEmpty()
                        && !entry.from().isEmpty())
                .toList().reversed()
                .forEach(entry -> show(
                        "stopped on " + entry.from() + " (" + entry.evidence() + "), starting on " + entry.to()));
        if (moved.holds() && arrived && group.ready().holds()) {
            show("ready on " + group.activeNode() + ", epoch " + group.epoch());
            return true;
        }
        if (Finding.of(conditions, "Complete").holds()
                || Instant.now().isAfter(Instant.parse(created.getSpec().until()).plusSeconds(30))) {
            throw new IllegalStateException(
                    Sentences.join("The Relocation ended before the group was ready on its new node.",
                            Finding.of(conditions, "Complete").message()));
        }
        if (group.health() == GroupView.Health.NeedsPerson) {
            show(group.ready().message());
        } else if (System.nanoTime() - start > Duration.ofSeconds(10).toNanos()) {
            show(conditions.isEmpty()
                    ? "waiting for the operator"
                    : group.ready().holds() ? moved.message() : group.ready().message());
        }
        return false;
    }

    private void show(String step) {
        if (!step.isEmpty() && shown.add(step)) {
            terminal.println("%4ds  %s".formatted(Duration.ofNanos(System.nanoTime() - start).toSeconds(), step));
        }
    }
}
