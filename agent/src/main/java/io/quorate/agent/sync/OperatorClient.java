package io.quorate.agent.sync;

import io.quorate.agent.host.AtomicFile;
import io.quorate.agent.host.BootClock;
import io.quorate.agent.pods.PodSupervisor;
import io.quorate.agent.vote.VotingService;
import io.quorate.core.state.NodeStorage;
import io.quorate.core.voting.Member;
import io.quorate.core.voting.VotingConfig;
import io.quorate.json.Json;
import io.quorate.wire.Assignment;
import io.quorate.wire.SyncRequest;
import io.quorate.wire.SyncResponse;
import io.quorate.wire.VotingConfigJson;
import java.io.IOException;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Long-polls the operator on a background thread. Each request reports this node's state, and the assignments in each response are
 * persisted. While the operator is unavailable, the stored assignments stay in effect.
 */
public final class OperatorClient implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(OperatorClient.class);
    private static final Duration MIN_POLL_DURATION = Duration.ofMillis(20);

    private final OperatorEndpoints endpoints;
    private final Path tokenFile;
    private final Path caBundle;
    private final VotingService voting;
    private final PodSupervisor pods;
    private final AssignmentStore assignments;
    private final Supplier<NodeStorage> storage;
    private final Runnable onSync;
    private final SyncPace pace = new SyncPace(BootClock::uptime);
    private final Thread thread;
    /** The version of the last response that was persisted. */
    private String knownVersion = "";
    private int consecutiveFailures;
    /** The timeouts since a replica last accepted a connection. */
    private int timeouts;
    private Set<SyncRequest.GroupState> lastGroups = Set.of();
    /** Why the last response could not be parsed or persisted, or "". The next request reports it. */
    private String responseError = "";
    /** Keeps the same error from being logged every second. */
    private String lastLoggedError = "";

    /**
     * @param operator the preferred URL of the operator's Service, and optionally a fallback
     * @param tokenFile the service account token from which the operator learns this agent's node; the kubelet rotates it
     * @param caBundle the CA certificates that the operator's certificate must chain to; the kubelet updates this file too
     * @param storage is called only on the thread of this client
     * @param onSync runs after each response has been persisted in {@code assignments}
     */
    public OperatorClient(List<URI> operator, Path tokenFile, Path caBundle, VotingService voting, PodSupervisor pods,
            Supplier<NodeStorage> storage, AssignmentStore assignments, Runnable onSync) {
        this.storage = storage;
        this.pods = pods;
        this.onSync = onSync;
        endpoints = new OperatorEndpoints(operator);
        this.tokenFile = tokenFile;
        this.caBundle = caBundle;
        this.voting = voting;
        this.assignments = assignments;
        thread = Thread.ofPlatform().daemon().name("operator-sync").start(this::syncUntilInterrupted);
    }

    private void syncUntilInterrupted() {
        try {
            while (!Thread.interrupted()) {
                var startedAt = BootClock.uptime();
                var refused = false;
                try (var client = new OperatorConnection(OperatorTls.sockets(caBundle))) {
                    while (!Thread.currentThread().isInterrupted()) {
                        longPoll(client);
                        lastLoggedError = "";
                    }
                    return;
                } catch (IOException | RuntimeException | OutOfMemoryError e) {
                    if (!lastLoggedError.equals(e.toString())) {
                        lastLoggedError = e.toString();
                        LOG.warn("Cannot sync with the operator; using the last assignments received and retrying: {}",
                                lastLoggedError);
                    }
                    consecutiveFailures++;
                    var timedOut = e.getCause() instanceof SocketTimeoutException;
                    refused = e.getCause() instanceof ConnectException || e.getCause() instanceof NoRouteToHostException
                            || e.getCause() instanceof UnknownHostException;
                    var connected = !timedOut && !refused;
                    timeouts = connected ? 0 : timeouts + (timedOut ? 1 : 0);
                    if (endpoints.failOver(consecutiveFailures, connected)) {
                        continue;
                    }
                }
                // The time that the failed attempt took counts towards the retry interval.
                var delay = pace.retryInterval(refused, consecutiveFailures).plus(startedAt).minus(BootClock.uptime());
                if (delay.isPositive()) {
                    Thread.sleep(delay);
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void longPoll(OperatorConnection client) throws IOException, InterruptedException {
        var sentAt = BootClock.uptime();
        var reported = currentState(sentAt);
        var overdue = voting.groupsWithOverdueHolder();
        var response = client.post(endpoints.next(), AtomicFile.read(tokenFile).strip(), Json.write(reported),
                new OperatorConnection.Timeouts(pace.nextConnectTimeout(consecutiveFailures > 0),
                        pace.handshakeTimeout(timeouts)));
        // The first wait is not shortened, so that a request is not overtaken by the one that replaces it.
        for (var wait = pace.stateCheckInterval(); !completesWithin(response, wait); wait = voting
                .untilNextFreeVote(pace.stateCheckInterval())) {
            // Restart the poll to report a change at once. Also restart it when a peer stops renewing its lease: the operator may have
            // been running on that peer's node, and then no response will come.
            if (!currentState(sentAt).equals(reported) || !overdue.containsAll(voting.groupsWithOverdueHolder())) {
                client.abort();
                endpoints.onConnectionClosed();
                // The change may be an expired vote whose seal is already requested.
                voting.sealEpochs();
                return;
            }
        }
        handle(response);
        // The pause keeps a series of immediate responses from using a whole CPU.
        if (currentState(sentAt).groups().equals(reported.groups())) {
            Thread.sleep(sentAt.plus(MIN_POLL_DURATION).minus(BootClock.uptime()));
        }
    }

    private static boolean completesWithin(Future<?> response, Duration timeout) throws InterruptedException {
        try {
            var _ = response.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException | TimeoutException _) {
            // The caller reports a failure when it reads the result.
        }
        return response.isDone();
    }

    private void handle(Future<OperatorConnection.Response> completed) throws IOException, InterruptedException {
        OperatorConnection.Response response;
        try {
            response = completed.get();
        } catch (ExecutionException e) {
            throw new IOException(e.getCause());
        }
        // Any response, even an error, shows that the handshake timeout is long enough.
        consecutiveFailures = 0;
        timeouts = 0;
        if (response.status() != HttpURLConnection.HTTP_OK) {
            throw new IOException(
                    response.url() + " returned HTTP " + response.status() + ": " + response.body().strip());
        }
        try {
            persist(SyncResponse.read(response.body()));
            responseError = "";
        } catch (IOException | IllegalArgumentException e) {
            responseError = Objects.requireNonNullElse(e.getMessage(), e.toString());
            throw e;
        }
        onSync.run();
    }

    private void persist(SyncResponse response) throws IOException {
        for (var assignment : response.assignments()) {
            assignments.put(assignment);
        }
        removeGroups(response.unassignedGroups(), false);
        removeGroups(response.deletedGroups(), true);
        knownVersion = response.version();
        endpoints.onResponse(response.address());
    }

    private void removeGroups(List<String> groupUids, boolean deleted) throws IOException {
        for (var groupUid : groupUids) {
            pods.removeGroup(groupUid, deleted);
            assignments.remove(groupUid);
        }
    }

    /** @param sentAt ages are reported as of this time, so that they do not count as a change during a poll */
    private SyncRequest currentState(Duration sentAt) {
        var started = pods.startedPods();
        var now = BootClock.uptime();
        var groups = voting.assignments().stream()
                .map(a -> groupState(a, started.getOrDefault(a.groupUid(), List.of()), now)).toList();
        trackActivity(Set.copyOf(groups));
        var voterError = Optional.of(responseError).filter(e -> !e.isEmpty()).or(voting::problem);
        var error = voterError.or(pods::problem);
        return new SyncRequest(voting.self().number(), voting.address().getAddress().getHostAddress(),
                voting.address().getPort(), knownVersion, groups,
                error.orElse(null),
                voting.assignments().stream().filter(a -> a.pairKeys().size() < a.peers().size() - 1)
                        .map(Assignment::groupUid).collect(Collectors.toSet()),
                voting.health(sentAt, error.isPresent() && voterError.isEmpty())).withStorage(storage.get());
    }

    private void trackActivity(Set<SyncRequest.GroupState> groups) {
        if (!groups.equals(lastGroups) || voting.hasLapsingVotes()) {
            pace.onActivity();
        }
        lastGroups = groups;
    }

    private SyncRequest.GroupState groupState(Assignment assignment, List<PodSupervisor.StartedPod> started,
            Duration now) {
        var groupUid = assignment.groupUid();
        var lastHolder = voting.leaseHolder(groupUid);
        var unreleased = lastHolder.filter(h -> !h.released());
        var enforced = unreleased.filter(_ -> !assignment.withdrawn());
        // Pods that are reported as unguarded make the operator start a new epoch, which ends permanent votes.
        var epoch = assignment.config().filter(_ -> !voting.hasInheritedPermanentVotes(groupUid))
                .map(VotingConfig::epoch).orElse(0L);
        return new SyncRequest.GroupState(groupUid, assignment.name(),
                assignment.latestEpoch(lastHolder, voting.lastVotedEpoch(groupUid)),
                enforced.map(h -> VotingConfigJson.of(h.config())).orElse(null),
                enforced.filter(h -> now.compareTo(h.expiresAt()) < 0).isPresent(), podUids(started, epoch, true),
                podUids(started, epoch, false), voting.votedFor(groupUid).map(Member::node).orElse(""),
                voting.sealedEpoch(groupUid), unreleased.map(h -> h.reachesMajority(now)).orElse(null),
                pods.revokedPods(assignment), pods.thaws(groupUid).orElse(null), pods.unrequestedPods(assignment),
                pods.exitedContainers(assignment));
    }

    /** @param guarded true to select the pods that are frozen when the lease of this epoch expires, false to select the others */
    private static Set<String> podUids(List<PodSupervisor.StartedPod> pods, long epoch, boolean guarded) {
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
