package io.quorate.agent.sync;

import io.quorate.agent.host.AtomicFile;
import io.quorate.agent.host.BootClock;
import io.quorate.agent.pods.PodSupervisor;
import io.quorate.agent.vote.VotingService;
import io.quorate.core.voting.Member;
import io.quorate.core.voting.VotingConfig;
import io.quorate.json.Json;
import io.quorate.wire.Assignment;
import io.quorate.wire.SyncRequest;
import io.quorate.wire.SyncResponse;
import io.quorate.wire.VotingConfigJson;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks the operator again and again what this node is to know, and writes it down. While nobody answers, what stands there counts.
 */
public final class OperatorClient implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(OperatorClient.class);
    /** The operator answers after 20 s at the latest. */
    private static final Duration PATIENCE = Duration.ofSeconds(25);
    /** With the leader's node its address is gone, and by the Service the next question may reach it still. */
    private static final Duration TO_CONNECT = Duration.ofSeconds(1);
    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final Duration LOOK = Duration.ofMillis(500);

    private final OperatorEndpoints operators;
    private final Path token;
    private final Path authority;
    private final VotingService agent;
    private final PodSupervisor pods;
    private final AssignmentStore duties;
    private final Runnable told;
    private final Thread thread;
    private String known = "";
    private int failures;
    /** Why it could not write down what it was told last; "" if it could. */
    private String refused = "";
    /** Told once, and not each second. */
    private String trouble = "";

    /**
     * @param token by which the operator knows on which node this agent runs; another one from time to time
     * @param authority certificates that the operator is trusted by; renewed like the token
     * @param told is run when there is something new in {@code duties}
     */
    public OperatorClient(URI operator, Path token, Path authority, VotingService agent, PodSupervisor pods,
            AssignmentStore duties, Runnable told) {
        this.pods = pods;
        this.told = told;
        operators = new OperatorEndpoints(operator);
        this.token = token;
        this.authority = authority;
        this.agent = agent;
        this.duties = duties;
        thread = Thread.ofPlatform().daemon().name("operator").start(this::talk);
    }

    private void talk() {
        try {
            while (!Thread.interrupted()) {
                var began = BootClock.uptime();
                try (var client = OperatorTls.client(authority, patience())) {
                    try {
                        while (!Thread.interrupted()) {
                            ask(client);
                            trouble = "";
                        }
                    } finally {
                        // What was cancelled may still wait for a dead replica.
                        client.shutdownNow();
                    }
                } catch (IOException | RuntimeException | OutOfMemoryError e) {
                    if (!trouble.equals(e.toString())) {
                        trouble = e.toString();
                        LOG.warn("the operator tells nothing, and what it told last counts: {}", trouble);
                    }
                    failures++;
                    if (operators.failOver()) {
                        continue;
                    }
                }
                // Whoever does not answer has taken that long already.
                var left = PAUSE.plus(began).minus(BootClock.uptime());
                if (left.isPositive()) {
                    Thread.sleep(left);
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** Up to 8 s: where all programs start at once, as after a power cut, a connection takes long. */
    private Duration patience() {
        return TO_CONNECT.multipliedBy(1 + Math.min(failures / 4, 7));
    }

    private void ask(HttpClient client) throws IOException, InterruptedException {
        var report = report();
        var unheard = agent.groupsWithOverdueHolder();
        var request = HttpRequest.newBuilder(operators.next()).timeout(PATIENCE)
                .header("Authorization", "Bearer " + AtomicFile.read(token).strip())
                .POST(BodyPublishers.ofString(Json.write(report))).build();
        var answer = client.sendAsync(request, BodyHandlers.ofString());
        while (!answer.isDone()) {
            // The operator is to hear it now. And a node that has fallen silent may have been the operator's.
            if (!report().equals(report) || !unheard.containsAll(agent.groupsWithOverdueHolder())) {
                answer.cancel(true);
                return;
            }
            Thread.sleep(LOOK);
        }
        read(answer);
    }

    private void read(CompletableFuture<HttpResponse<String>> answered) throws IOException, InterruptedException {
        HttpResponse<String> response;
        try {
            response = answered.get();
        } catch (ExecutionException e) {
            throw new IOException(e.getCause());
        }
        // Whoever it is, it takes no long time to reach it.
        failures = 0;
        if (response.statusCode() != HttpURLConnection.HTTP_OK) {
            throw new IOException(
                    response.uri() + " answers " + response.statusCode() + ": " + response.body().strip());
        }
        try {
            keep(SyncResponse.read(response.body()));
            refused = "";
        } catch (IOException | IllegalArgumentException e) {
            refused = Objects.requireNonNullElse(e.getMessage(), e.toString());
            throw e;
        }
        told.run();
    }

    private void keep(SyncResponse answer) throws IOException {
        for (var duty : answer.assignments()) {
            duties.put(duty);
        }
        forget(answer.unassignedGroups(), false);
        forget(answer.deletedGroups(), true);
        known = answer.version();
        operators.onResponse(answer.address());
    }

    private void forget(List<String> groups, boolean gone) throws IOException {
        for (var group : groups) {
            pods.removeGroup(group, gone);
            duties.remove(group);
        }
    }

    private SyncRequest report() {
        var started = pods.startedPods();
        var now = BootClock.uptime();
        return new SyncRequest(agent.self().number(), agent.address().getAddress().getHostAddress(),
                agent.address().getPort(), known, agent.assignments().stream()
                        .map(d -> known(d, started.getOrDefault(d.groupUid(), List.of()), now)).toList(),
                Optional.of(refused).filter(r -> !r.isEmpty()).or(agent::problem).or(pods::problem).orElse(null));
    }

    private SyncRequest.GroupState known(Assignment duty, List<PodSupervisor.StartedPod> here, Duration now) {
        var last = agent.leaseHolder(duty.groupUid());
        var holder = last.filter(h -> !h.released());
        var lives = holder.filter(_ -> !duty.withdrawn());
        var epoch = duty.config().map(VotingConfig::epoch).orElse(0L);
        return new SyncRequest.GroupState(duty.groupUid(), duty.name(),
                duty.latestEpoch(last, agent.lastVotedEpoch(duty.groupUid())),
                lives.map(h -> VotingConfigJson.of(h.config())).orElse(null),
                lives.filter(h -> now.compareTo(h.expiresAt()) < 0).isPresent(), uids(here, epoch, true),
                uids(here, epoch, false), agent.votedFor(duty.groupUid()).map(Member::node).orElse(""),
                agent.sealedEpoch(duty.groupUid()),
                holder.map(h -> h.reachesMajority(now)).orElse(null));
    }

    /** @param guarded whether they are halted once the votes for an epoch are gone */
    private static Set<String> uids(List<PodSupervisor.StartedPod> pods, long epoch, boolean guarded) {
        var uids = new HashSet<String>();
        for (var pod : pods) {
            if (guarded == (pod.permit().hasExpiry() && pod.permit().epoch() == epoch)) {
                uids.add(pod.uid());
            }
        }
        return uids;
    }

    @Override
    public void close() { thread.interrupt(); }
}
