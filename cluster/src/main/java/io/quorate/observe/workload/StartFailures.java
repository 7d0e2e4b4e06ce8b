package io.quorate.observe.workload;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.Pod;
import io.quorate.core.state.StartFailure;
import io.quorate.core.state.StartFailure.Kind;
import io.quorate.port.ApiReader;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds out from a pod's status and events why it does not start. */
public final class StartFailures {

    /** The scheduler gives no count of nodes for what it finds before it looks at any. A volume that conflicts with the pin is the node's fault. */
    private static final Pattern BEFORE_ANY_NODE = Pattern.compile(
            "^0/\\d+ nodes are available: (?!\\d|node\\(s\\))|unbound immediate PersistentVolumeClaims|persistentvolumeclaim \"");
    /** The kubelet's words for an object that is missing or wrong. */
    private static final Pattern NOT_THE_NODE = Pattern.compile(
            "(secret|configmap) \"[^\"]*\" not found|couldn't find key|non-existent (secret|config) key|manifest unknown|InvalidImageName|has runAsNonRoot|code = NotFound desc = failed to pull(?!.*no match for platform)");
    private static final Set<String> FAILED_CONTAINER = Set.of("ErrImagePull", "ImagePullBackOff", "ErrImageNeverPull",
            "InvalidImageName", "ImageInspectError",
            "CreateContainerConfigError", "CreateContainerError");
    private static final Set<String> FAILED_SETUP = Set.of("FailedMount", "FailedAttachVolume", "FailedMapVolume",
            "FailedCreatePodSandBox", "FailedCreatePodContainer",
            "FailedPrepareDynamicResources", "NetworkNotReady");
    private static final Set<String> PROGRESS = Set.of("Pulling", "Pulled", "Created", "Started");
    /** After this many failures, another attempt to pull an image is no longer progress. */
    private static final int REPEATED = 3;
    /** A message goes into records and conditions. */
    private static final int MAX_LENGTH = 512;
    /** The ID of a sandbox changes with each attempt, and would cost a status write each time. */
    private static final Pattern SANDBOX_ID = Pattern.compile(" ?\"?\\b[0-9a-f]{64}\\b\"?(?=:)");

    private StartFailures() {}

    /** Returns whether a message of the scheduler holds for every node. */
    static boolean concernsAllNodes(String message) {
        return BEFORE_ANY_NODE.matcher(message).find();
    }

    /**
     * Returns why a pod that has passed the gate, and has not been ready for a while, makes no progress. The scheduler's rejection of
     * a single node is left out, because {@code ObservedPod} has it.
     */
    public static Optional<StartFailure> of(ApiReader api, Pod pod) {
        if (pod.getSpec().getNodeName() == null) {
            return unscheduled(pod);
        }
        var containers = Stream
                .concat(pod.getStatus().getInitContainerStatuses().stream(),
                        pod.getStatus().getContainerStatuses().stream())
                .filter(container -> container.getState() != null).toList();
        var failed = containers.stream().filter(container -> container.getState().getWaiting() != null
                && FAILED_CONTAINER.contains(String.valueOf(container.getState().getWaiting().getReason())))
                .findFirst();
        if (failed.isEmpty() && containers.stream().anyMatch(container -> container.getState().getRunning() != null)) {
            return Optional.empty();
        }
        var events = events(api, pod.getMetadata().getNamespace(), pod.getMetadata().getUid());
        var latest = events.isEmpty() ? Optional.<Event>empty() : Optional.of(events.getLast());
        if (failed.isEmpty()) {
            return latest.filter(event -> FAILED_SETUP.contains(event.getReason()))
                    .map(event -> setup(describe(event)));
        }
        var pulling = latest.filter(event -> event.getReason().equals("Pulling")
                && Objects.requireNonNullElse(event.getCount(), 1) <= REPEATED).isPresent();
        var waiting = failed.get().getState().getWaiting();
        return pulling
                ? Optional.empty()
                : Optional.of(setup(waiting.getReason() + ": "
                        + Objects.requireNonNullElse(waiting.getMessage(), failed.get().getName())));
    }

    /** Returns why the kubelet has refused to admit a pod, whose object may be gone. It reports nothing else about such a pod. */
    public static Optional<StartFailure> rejection(ApiReader api, String namespace, String uid) {
        var events = events(api, namespace, uid);
        return events.stream()
                .anyMatch(event -> PROGRESS.contains(event.getReason()) || FAILED_SETUP.contains(event.getReason()))
                        ? Optional.empty()
                        : events.reversed().stream()
                                .filter(event -> isWarning(event) && event.getSource() != null
                                        && "kubelet".equals(event.getSource().getComponent()))
                                .findFirst().map(event -> new StartFailure(Kind.REJECTED, shorten(describe(event))));
    }

    private static Optional<StartFailure> unscheduled(Pod pod) {
        var scheduled = pod.getStatus().getConditions().stream()
                .filter(c -> c.getType().equals("PodScheduled") && !"SchedulingGated".equals(c.getReason()))
                .findFirst();
        if (scheduled.isEmpty()) {
            return Optional.of(new StartFailure(Kind.EVERYWHERE,
                    "the scheduler " + Objects.requireNonNullElse(pod.getSpec().getSchedulerName(), "default-scheduler")
                            + " has not handled it; check that the scheduler is running"));
        }
        return Optional.ofNullable(scheduled.get().getMessage())
                .filter(message -> concernsAllNodes(message) || "SchedulerError".equals(scheduled.get().getReason()))
                .map(message -> new StartFailure(Kind.EVERYWHERE, shorten(message)));
    }

    /** Returns the events, the latest last. Their times are in seconds, and an attempt comes before its failure. */
    private static List<Event> events(ApiReader api, String namespace, String uid) {
        return api.podEvents(namespace, uid).stream()
                .filter(event -> event.getLastTimestamp() != null && event.getReason() != null
                        && !event.getReason().equals("Scheduled"))
                .sorted(Comparator.comparing(Event::getLastTimestamp).thenComparing(StartFailures::isWarning)).toList();
    }

    private static boolean isWarning(Event event) { return "Warning".equals(event.getType()); }

    private static String describe(Event event) { return event.getReason() + ": " + event.getMessage(); }

    private static StartFailure setup(String words) {
        return new StartFailure(NOT_THE_NODE.matcher(words).find() ? Kind.EVERYWHERE : Kind.SETUP,
                shorten(SANDBOX_ID.matcher(words).replaceAll("")));
    }

    private static String shorten(String words) { return words.substring(0, Math.min(words.length(), MAX_LENGTH)); }
}
