package io.quorate.observe.workload;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.quorate.api.v1alpha1.Names;
import io.quorate.port.Api;
import io.quorate.port.ApiException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Whether a new pod with the group label is put behind the gate: asked by a dry run for each namespace, and again some
 * minutes after the gate was seen, as policies are taken away too. Without the gate a pod that its controller makes anew
 * would start beside its predecessor.
 */
public final class GateCheck {

    /** One question for each namespace in this time, however many groups are looked at. */
    private static final Duration KNOWN = Duration.ofMinutes(5);
    /** A webhook that hangs is not waited for by each group, each time. */
    private static final Duration AGAIN = Duration.ofSeconds(10);
    private static final String PROBE = "quorate-gate-check";
    /** Not refused by the chart's policy, so that quotas and webhooks see it. */
    private static final String NEXT = "quorate-next-pod";
    /**
     * By which the chart's policy of this name refuses the probe if it wears the gate: that answer comes before quotas
     * and webhooks, for whose sake the dry run might fail.
     */
    private static final String SHOWN = "quorate-gate-check: the gate quorate.io/quorum is put on new pods";
    /** The chart's webhook, which puts on the gate before 1.36: while it fails, no pod gets past it. */
    private static final String WEBHOOK = "gate.quorate.io";
    /** A webhook that knows no dry run, a quota or a policy, a pod of that name, a pod that some admission does not like. */
    private static final Set<Integer> REFUSALS = Set.of(400, 403, 409, 422);

    private static final Pattern QUOTA = Pattern.compile("(exceeded|failed) quota: ");

    /** As the strictest of the pod security standards wants it. */
    private static final PodSpec HARMLESS = new PodSpecBuilder().withNewSecurityContext().withRunAsNonRoot(true)
            .withNewSeccompProfile().withType("RuntimeDefault").endSeccompProfile().endSecurityContext()
            .addNewContainer().withName("none").withImage("none").withNewSecurityContext()
            .withAllowPrivilegeEscalation(false).withNewCapabilities().withDrop("ALL").endCapabilities()
            .endSecurityContext().endContainer().build();

    private final Api api;
    private final LongSupplier nanoTime;
    /** Whether a pod is taken, by namespace. */
    private final Map<String, Told> taken = new ConcurrentHashMap<>();
    /** When the gate was last asked for and found, by namespace. */
    private final Map<String, Told> shown = new ConcurrentHashMap<>();
    /** By question and namespace: of many groups that are looked at together one asks, and the others wait for the answer. */
    private final Map<String, Object> turns = new ConcurrentHashMap<>();

    /** @param wrong what was found, if anything */
    private record Told(long at, Optional<String> wrong) {}

    public GateCheck(Api api, LongSupplier nanoTime) {
        this.api = api;
        this.nanoTime = nanoTime;
    }

    /**
     * Returns why new pods of the namespace might not get the gate, or empty if the gate was seen recently.
     *
     * @param pods the pods of the group that asks
     */
    public Optional<String> missing(String namespace, List<Pod> pods) {
        return unlessLately(shown, PROBE, namespace, () -> ask(namespace, shown.containsKey(namespace), pods));
    }

    /** @param told what is known of that question, by namespace */
    private Optional<String> unlessLately(Map<String, Told> told, String question, String namespace,
            Supplier<Optional<String>> ask) {
        synchronized (turns.computeIfAbsent(question + " " + namespace, _ -> new Object())) {
            var last = told.get(namespace);
            if (last != null && nanoTime.getAsLong() - last.at() < (last.wrong().isEmpty() ? KNOWN : AGAIN).toNanos()) {
                return last.wrong();
            }
            var wrong = ask.get();
            if (wrong.isEmpty() || question.equals(NEXT)) {
                told.put(namespace, new Told(nanoTime.getAsLong(), wrong));
            }
            return wrong;
        }
    }

    /** What takes no new pod of the namespace, be it gated or not: a webhook that fails. Asked as often as the gate. */
    public Optional<String> refusing(String namespace) {
        return unlessLately(taken, NEXT, namespace, () -> {
            try {
                api.createDryRun(probe(namespace, NEXT));
                return Optional.empty();
            } catch (ApiException e) {
                // A quota or a policy may mind the dry run, and take the pod that follows the one that runs.
                return Optional.of(e.getMessage()).filter(_ -> failed(e));
            }
        });
    }

    /** @param seen whether the gate was there when it was asked for last */
    private Optional<String> ask(String namespace, boolean seen, List<Pod> pods) {
        try {
            return hasGate(namespace, pods)
                    ? Optional.empty()
                    : Optional.of("new pods in namespace " + namespace + " do not get the scheduling gate " + Names.GATE
                            + ": the admission policy or webhook quorate-gate is missing or does not match them;"
                            + " reinstall the chart");
        } catch (ApiException e) {
            // A webhook that died with a lost node must not keep its groups from leaving it.
            if (!REFUSALS.contains(e.code()) && !failed(e)) {
                throw e;
            }
            // Another rule's rejection says nothing about the gate. Quotas come last, though, so the chart's policy would have answered.
            // A pod that has passed the gate is a weaker sign. It counts only against policies, which may answer before the chart's.
            var passed = !e.getMessage().contains("admission webhook") && pods.stream().anyMatch(PodReading::wasGated);
            var known = (seen || passed || pods.stream().anyMatch(PodReading::gated))
                    && !QUOTA.matcher(e.getMessage()).find();
            return known || failed(e) && e.getMessage().contains(WEBHOOK)
                    ? Optional.empty()
                    : Optional.of("cannot verify that new pods in namespace " + namespace + " get the scheduling gate "
                            + Names.GATE + ", because the dry run of pod " + PROBE + " was rejected: "
                            + e.getMessage() + "; allow that dry run, or reinstall the chart");
        }
    }

    /** Rules about images, limits or labels may reject the minimal pod. They admit a copy of one of the group's own. */
    private boolean hasGate(String namespace, List<Pod> pods) {
        try {
            return getsGate(probe(namespace, PROBE));
        } catch (ApiException e) {
            if (pods.isEmpty() || !REFUSALS.contains(e.code())) {
                throw e;
            }
            // The cached pod lacks fields that such rules check, for example the security context.
            var own = api.untrimmed(Pod.class, namespace, pods.getLast().getMetadata().getName());
            return getsGate(probeLike(own.orElse(pods.getLast())));
        }
    }

    private boolean getsGate(Pod probe) {
        try {
            return PodReading.gated(api.createDryRun(probe));
        } catch (ApiException e) {
            if (e.getMessage().contains(SHOWN)) {
                return true;
            }
            throw e;
        }
    }

    /** Leaves out the gate itself, and what a new pod must not have. */
    private static Pod probeLike(Pod pod) {
        var annotations = new HashMap<>(Objects.requireNonNullElse(pod.getMetadata().getAnnotations(), Map.of()));
        annotations.keySet().removeAll(List.of(Names.EPOCH, Names.GROUP_UID, Names.RECORD_UID));

        var probe = new Pod();
        probe.setMetadata(new ObjectMetaBuilder().withNamespace(pod.getMetadata().getNamespace()).withName(PROBE)
                .addToLabels(pod.getMetadata().getLabels()).addToLabels(Names.GROUP_LABEL, PROBE)
                .withAnnotations(annotations).withOwnerReferences(PodReading.ownersForDryRun(pod)).build());
        probe.setSpec(new PodSpecBuilder(pod.getSpec()).withNodeName(null).withSchedulingGates(List.of())
                .withEphemeralContainers(List.of()).build());
        return probe;
    }

    /** A webhook, that is: while it hangs, the API server may not answer in time. */
    private static boolean failed(ApiException e) {
        return e.code() >= HttpURLConnection.HTTP_INTERNAL_ERROR || e.code() <= 0;
    }

    private static Pod probe(String namespace, String name) {
        var probe = new Pod();
        probe.setMetadata(new ObjectMetaBuilder().withNamespace(namespace).withName(name)
                .addToLabels(Names.GROUP_LABEL, PROBE).build());
        probe.setSpec(HARMLESS);
        return probe;
    }
}
