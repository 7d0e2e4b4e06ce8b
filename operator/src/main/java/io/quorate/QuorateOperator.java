package io.quorate;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.extended.leaderelection.LeaderCallbacks;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.javaoperatorsdk.operator.Operator;
import io.javaoperatorsdk.operator.OperatorException;
import io.javaoperatorsdk.operator.api.config.Cloner;
import io.javaoperatorsdk.operator.api.config.ControllerConfigurationOverrider;
import io.javaoperatorsdk.operator.api.config.LeaderElectionConfigurationBuilder;
import io.javaoperatorsdk.operator.processing.Controller;
import io.javaoperatorsdk.operator.processing.event.EventSourceManager;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.quorate.act.Actor;
import io.quorate.act.FenceActor;
import io.quorate.agents.AgentRegistry;
import io.quorate.agents.AgentSyncHandler;
import io.quorate.api.v1alpha1.FencingMethod;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.config.Settings;
import io.quorate.core.state.Agents;
import io.quorate.observe.DrainCheck;
import io.quorate.observe.Observer;
import io.quorate.observe.heartbeat.Heartbeats;
import io.quorate.observe.node.BrakeReading;
import io.quorate.observe.node.FenceReading;
import io.quorate.port.cache.SharedReads;
import io.quorate.port.client.KubernetesApi;
import io.quorate.port.objects.OperatorScope;
import io.quorate.reconcile.AgentCoordinator;
import io.quorate.reconcile.FencingMethodReconciler;
import io.quorate.reconcile.FinalizerErrorReporter;
import io.quorate.reconcile.GroupLoop;
import io.quorate.reconcile.GroupReconciler;
import io.quorate.reconcile.NodeFenceReconciler;
import io.quorate.reconcile.RelocationReconciler;
import io.quorate.record.ClusterRecords;
import io.quorate.record.GroupRecords;
import io.quorate.record.NodeRecords;
import io.quorate.report.Events;
import io.quorate.report.Reporter;
import io.quorate.version.Version;
import io.quorate.watch.DrainWebhookMonitor;
import io.quorate.watch.EventSources;
import io.quorate.watch.InformerStores;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The operator, put together; {@code main} and tests start it with a client and settings. */
public final class QuorateOperator implements AutoCloseable {

    /** Groups that are looked at together: more would only wait for each other's answers. */
    private static final int LOOKS = 8;
    private static final Logger LOG = LoggerFactory.getLogger(QuorateOperator.class);
    /** Long enough for an API server to be started anew. */
    private static final Duration LATELY = Duration.ofMinutes(2);

    /** After this long without an answer from the API server, a standby has taken over. A single slow probe stays below it. */
    private static final Duration PROBABLY_REPLACED = Duration.ofSeconds(6);
    private static final Duration LAST_WORDS = Duration.ofSeconds(2);

    private final Operator operator;
    /** Writes events; who is ahead of it by that many writes his own. */
    private final ThreadPoolExecutor storyteller = new ThreadPoolExecutor(1, 1, 0, TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(10_000), Thread.ofPlatform().daemon().name("events").factory(),
            new ThreadPoolExecutor.CallerRunsPolicy());
    private final EventSources eventSources;
    private final Heartbeats heartbeats;
    private final SharedReads reads;
    private final GroupLoop loop;
    private final DrainWebhookMonitor drainWebhook;
    /** Separate from the timers for heartbeats, because a webhook that does not answer holds up a check for seconds. */
    private final ScheduledExecutorService drainChecks = Executors
            .newSingleThreadScheduledExecutor(Thread.ofVirtual().name("drain-check").factory());
    /** The lead is lost, a kind of object cannot be listened to any more, or it was closed. */
    private final CountDownLatch ended = new CountDownLatch(1);
    private final Optional<AgentCoordinator> agents;
    private final String namespace;
    private final Optional<LeaderLeaseMonitor> lease;
    private final String identity = identity();
    private volatile boolean started;
    private volatile boolean leads;

    public QuorateOperator(KubernetesClient client, Settings settings) {
        this(client, settings, Clock.systemUTC(), Optional.empty());
    }

    /** @param clock gives the timestamps that are written; safety never rests on it */
    public QuorateOperator(KubernetesClient client, Settings settings, Clock clock, Optional<AgentRegistry> agents) {
        namespace = settings.namespace();
        lease = settings.leaseName().map(name -> new LeaderLeaseMonitor(client, settings.namespace(), name, identity));
        leads = lease.isEmpty();
        var api = new KubernetesApi(client, settings.namespace());
        heartbeats = new Heartbeats(System::nanoTime, settings.nodeDownAfter(), settings.massSilenceDelay());
        var events = new Events(api, clock, storyteller);
        eventSources = new EventSources(client, settings, heartbeats, events,
                new ClusterRecords(api, settings.namespace(), clock));
        this.agents = agents.map(b -> new AgentCoordinator(b, eventSources, api, events));
        var said = agents.map(Agents.class::cast).orElse(Agents.NONE);
        reads = new SharedReads(api, eventSources::cache, System::nanoTime);
        var groupRecords = new GroupRecords(api, clock);
        var nodeRecords = new NodeRecords(api, settings.namespace());
        var observer = new Observer(api, clock, heartbeats, groupRecords, nodeRecords, settings.kubelets(),
                settings.nodeDownAfter(), eventSources::hasRelocations, eventSources::remediation, said,
                settings.sharedVolumes());
        drainWebhook = new DrainWebhookMonitor(Optional.of(new DrainCheck(api)).filter(_ -> settings.drainWebhook()),
                eventSources::groups,
                g -> eventSources.enqueue(g.getMetadata().getNamespace(), g.getMetadata().getName()),
                System::nanoTime);
        var reporter = new Reporter(api, clock, events, drainWebhook::conditionOf);
        operator = new Operator(overrider -> {
            overrider.withKubernetesClient(client).withCloseClientOnStop(false)
                    .withStopOnInformerErrorDuringStartup(false).withInformerStoppedHandler(this::deaf)
                    .withReconciliationTerminationTimeout(Duration.ofSeconds(5))
                    .withExecutorService(Executors.newVirtualThreadPerTaskExecutor()).withResourceCloner(new NoCopies())
                    .withMetrics(ReconcileMetrics.with(new FinalizerErrorReporter(reporter)));
            settings.leaseName()
                    .ifPresent(name -> overrider.withLeaderElectionConfiguration(LeaderElectionConfigurationBuilder
                            .aLeaderElectionConfiguration(name).withLeaseNamespace(settings.namespace())
                            // The SDK would take the host's name, and of two on one host both would lead.
                            .withIdentity(identity).withExitOnStopLeading(false)
                            .withRetryPeriod(LeaderLeaseMonitor.INTERVAL)
                            .withLeaderCallbacks(new LeaderCallbacks(() -> leads = true, this::lost, id -> {}))
                            .build()));
        });
        var fencing = new FenceActor(api, settings.namespace(), heartbeats::overdue);
        var fences = new NodeFenceReconciler(api, new FenceReading(api, clock, heartbeats, settings.nodeDownAfter(),
                new BrakeReading(settings.fenceShare(), eventSources::nodes)), fencing, events, clock,
                settings.namespace(), eventSources::cache);
        loop = new GroupLoop(reads, observer, new Actor(api, groupRecords, nodeRecords, namespace, clock, said),
                reporter, events, fences, agents, heartbeats, LOOKS);
        var reconciler = new GroupReconciler(loop, eventSources, api::release);
        operator.register(fences);
        operator.register(new FencingMethodReconciler(api, fencing, events, clock, settings.namespace(),
                eventSources::nodes, eventSources::forFencingMethods));
        operator.register(reconciler, overrider -> watched(overrider, settings));
        operator.register(new RelocationReconciler(api, reporter, events, clock, eventSources.forRelocations()),
                overrider -> watched(overrider, settings));
    }

    /** The pod's name, a part that differs for each start, and the version, which {@code kubectl quorate} reads from the Lease. */
    private static String identity() {
        return Optional.ofNullable(System.getenv("HOSTNAME")).orElse("quorate") + "_" + UUID.randomUUID()
                + Version.IN_LEASE_HOLDER + Version.NUMBER;
    }

    private static <R extends HasMetadata> void watched(ControllerConfigurationOverrider<R> controller,
            Settings settings) {
        controller.withItemStore(InformerStores.trimming(settings)).withInformerListLimit(InformerStores.PAGE_SIZE);
        if (!settings.watched().isEmpty()) {
            controller.settingNamespaces(settings.watched());
        }
    }

    private void lost() {
        leads = false;
        end();
    }

    private void end() {
        ended.countDown();
        dismissAgents();
    }

    /** Ends the waiting long polls. The agents' next syncs get HTTP 503, and they look for the leader. */
    private void dismissAgents() {
        agents.map(AgentCoordinator::registry).ifPresent(AgentRegistry::endPolls);
    }

    /** An informer that meets what it cannot read ends for good, and all else would look fine. */
    private void deaf(SharedIndexInformer<?> informer, Throwable why) {
        if (why != null) {
            LOG.error("The informer {} has stopped, so the operator restarts its controllers: {}", informer,
                    why.getMessage());
            ended.countDown();
        }
    }

    /** Whether the API server has answered lately, and is listened to; without that nothing can be looked after. */
    public boolean ready() {
        return started && ended.getCount() > 0 && sinceContact().compareTo(LATELY) < 0;
    }

    /** Whether it still asks: an API server that does not answer is no reason to begin anew. */
    public boolean healthy() {
        return eventSources.sinceLastProbe().compareTo(LATELY) < 0;
    }

    /** Whether it looks after groups, and does not only stand by. */
    public boolean leads() {
        return started && leads && ended.getCount() > 0;
    }

    /** All that it looks after, as last heard; none while it stands by. */
    List<ResourceGroup> groups() {
        return leads() ? eventSources.groups() : List.of();
    }

    /** Returns the groups that have waited too long for a successful reconciliation. */
    List<ResourceGroup> failingGroups() {
        return groups().stream().filter(loop::isOverdue).toList();
    }

    /** Those that it could have nodes fenced with, as last heard; none while it stands by. */
    List<FencingMethod> fencingMethods() {
        return leads()
                ? eventSources.fencingMethods().stream().filter(m -> OperatorScope.isManagedBy(namespace, m)).toList()
                : List.of();
    }

    /**
     * Returns what serves the agents' syncs. It is empty on a standby, and on a leader that may have been replaced: without the API
     * server, the SDK's elector notices that only after several request timeouts, while the new leader needs the agents at once.
     */
    public Optional<AgentSyncHandler.Leader> agents() {
        return agents.filter(_ -> leads() && sinceContact().compareTo(PROBABLY_REPLACED) < 0)
                .map(AgentSyncHandler.Leader.class::cast);
    }

    /** How long ago the API server answered last. */
    public Duration sinceContact() {
        return heartbeats.sinceContact();
    }

    /**
     * Starts to look after groups, or to wait for leadership.
     *
     * @throws RuntimeException if the API server cannot be reached, with leader election; close it then
     */
    public void start() {
        eventSources.watchNodeRecords(reads);
        lease.ifPresent(LeaderLeaseMonitor::start);
        try {
            operator.start();
        } catch (OperatorException e) {
            // The SDK ends only what has begun as a whole: each attempt would leave its watches behind.
            operator.getRegisteredControllers()
                    .forEach(c -> stopListening(((Controller<?>) c).getEventSourceManager()));
            throw e;
        }
        eventSources.start();
        agents.ifPresent(AgentCoordinator::start);
        var _ = drainChecks.scheduleWithFixedDelay(drainWebhook::poll, 0, DrainWebhookMonitor.POLL_INTERVAL.toMillis(),
                TimeUnit.MILLISECONDS);
        started = true;
    }

    private static void stopListening(EventSourceManager<?> sources) {
        sources.getControllerEventSource().stop();
        sources.getRegisteredEventSources().forEach(EventSource::stop);
    }

    /** Blocks until this operator has stopped reconciling. Meanwhile it ends the long polls of agents that it no longer serves. */
    public void awaitEnd() throws InterruptedException {
        while (!ended.await(LeaderLeaseMonitor.INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
            if (agents().isEmpty()) {
                dismissAgents();
            }
        }
    }

    @Override
    public synchronized void close() {
        var led = leads;
        end();
        drainChecks.shutdownNow();
        lease.ifPresent(LeaderLeaseMonitor::close);
        // What it is told of until the end, it hands on to these.
        try (eventSources) {
            operator.stop();
        }
        if (led) {
            lease.ifPresent(LeaderLeaseMonitor::release);
        }
        tellTheRest();
    }

    private void tellTheRest() {
        storyteller.shutdown();
        try {
            if (!storyteller.awaitTermination(LAST_WORDS.toSeconds(), TimeUnit.SECONDS)) {
                LOG.info("Dropping {} Kubernetes events that were not written before the shutdown",
                        storyteller.shutdownNow().size());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** The reconcilers never modify the object that they are given, so JOSDK need not copy it through JSON for each reconciliation. */
    private static final class NoCopies implements Cloner {

        @Override
        public <R extends HasMetadata> R clone(R object) { return object; }
    }
}
