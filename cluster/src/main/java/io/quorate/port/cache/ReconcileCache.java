package io.quorate.port.cache;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.quorate.api.v1alpha1.FencingMethod;
import io.quorate.api.v1alpha1.NodeFence;
import io.quorate.api.v1alpha1.Relocation;
import io.quorate.api.v1alpha1.ResourceGroup;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What is known of a group without asking again; for one thread. In a look that is what the API server has answered in it,
 * with what the operator wrote since: so it goes on from step to step. In a glance it is what the watches have told, and of what
 * nobody watches, what the last look was answered.
 */
public final class ReconcileCache {

    /** A step takes milliseconds: a look that lasts longer than this was held up, and begins anew. */
    static final Duration OLD = Duration.ofSeconds(2);
    /** Kinds of which the watches tell, and node records, which all groups know together. */
    private static final Set<Class<?>> TOLD = Set.of(ResourceGroup.class, ConfigMap.class, Pod.class, Node.class,
            NodeFence.class, FencingMethod.class, Relocation.class);
    /** The same of what makes a group's pods; if there are others than before, it is asked for again. */
    private static final Set<Class<?>> MAKERS = Set.of(StatefulSet.class, Deployment.class, ReplicaSet.class);
    /** Kinds that a node's record names. */
    private static final Set<Class<?>> NAMED = Set.of(ResourceGroup.class, Node.class);

    /** @param what the name of an object, or which of its kind were asked for */
    private record Question(Class<?> kind, String namespace, Object what) {}

    private final LongSupplier nanoTime;
    private final Map<Question, List<? extends HasMetadata>> known = new HashMap<>();
    /** What this glance has asked for: a look that follows at once need not ask again. */
    private final Map<Question, List<? extends HasMetadata>> fresh = new HashMap<>();
    /** What the operator wrote last of an object, by uid: the watch tells of it later. */
    private final Map<String, HasMetadata> written = new HashMap<>();
    /** Uids of the group's pods. */
    private Set<String> pods = Set.of();
    private boolean glance;
    /** Whether the last look may go on. */
    private boolean open;
    /** Whether the watch of fences has its say. */
    private boolean trusting;
    private long began;
    private long since;
    /** When a fence was made last, or before. */
    private long made;
    private long glanced;

    /** @param nanoTime the operator's monotonic clock */
    ReconcileCache(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        look();
    }

    /** Everything is asked for again: a look begins. */
    public void look() {
        known.clear();
        written.clear();
        glance = false;
        open = true;
        trusting = false;
        began = nanoTime.getAsLong();
        since = began;
        made = began;
    }

    /** A glance begins. */
    public void glance() {
        fresh.clear();
        glanced = nanoTime.getAsLong();
    }

    /**
     * The same for something that was told just now, after a glance at it. Which fences there are, its watch has told as
     * well, or the next look by the clock will ask.
     */
    public void lookAtNews() {
        look();
        known.putAll(fresh);
        since = glanced;
        trusting = true;
    }

    /**
     * The look is over, and nothing was left to do: what comes next is a glance.
     *
     * @param soon whether more is likely to be done at once, for which the look may go on
     */
    public void rest(boolean soon) {
        open = open && soon && !old();
        if (!open) {
            known.keySet().removeIf(q -> TOLD.contains(q.kind()) || MAKERS.contains(q.kind()));
        }
        glance = true;
    }

    /**
     * Goes on with the last look if it is not old: what was answered in it still counts, except for pods, and for what has
     * changed since. That there is no record counts, too: who makes one that somebody else has made meanwhile is refused.
     */
    boolean goOn(Predicate<HasMetadata> changed) {
        if (!open || old()) {
            return false;
        }
        known.entrySet().removeIf(e -> TOLD.contains(e.getKey().kind()) && (e.getKey().kind().equals(Pod.class)
                || e.getValue().isEmpty() && !e.getKey().kind().equals(ConfigMap.class)
                || e.getValue().stream().anyMatch(changed)));
        known.putAll(fresh);
        glance = false;
        trusting = true;
        return true;
    }

    /**
     * What nobody watches is asked for again.
     *
     * @param old how old may be what other groups were answered: of silent nodes, and of what runs on nodes
     */
    public void forget(Duration old) {
        known.clear();
        open = false;
        since = nanoTime.getAsLong() - old.toNanos();
    }

    public boolean glances() { return glance; }

    /** Whether fences are as told. */
    boolean trusting() { return trusting; }

    /** The operator has asked for a fence, of which nothing was told yet. */
    void fenceMade() {
        forget(NodeFence.class);
        trusting = false;
        made = nanoTime.getAsLong();
    }

    /** Whether the look was held up. */
    public boolean old() {
        return nanoTime.getAsLong() - began > OLD.toNanos();
    }

    /** Pods and nodes are as of then, or later. */
    long since() { return glance ? nanoTime.getAsLong() : since; }

    /** Silent nodes were asked for then, or later. */
    long asked() { return since; }

    /** Fences are to be as of then, or later. */
    long fencesSince() { return made; }

    void forget(Class<?> kind) {
        known.keySet().removeIf(q -> q.kind().equals(kind));
    }

    void forget(HasMetadata object) {
        known.remove(new Question(object.getClass(), object.getMetadata().getNamespace(),
                object.getMetadata().getName()));
    }

    <T extends HasMetadata> List<T> all(Class<T> kind, String namespace, Object which, Supplier<List<T>> ask) {
        var question = new Question(kind, namespace, which);
        var told = glance && (TOLD.contains(kind) || MAKERS.contains(kind));
        var answer = told ? null : known.get(question);
        if (answer != null) {
            return answer.stream().map(kind::cast).toList();
        }
        var asked = ask.get();
        known.put(question, asked);
        if (glance) {
            fresh.put(question, asked);
        }
        return asked;
    }

    /** Of what a node's record may name, that there is none is asked each time: it may have been made before the record was read. */
    <T extends HasMetadata> Optional<T> one(Class<T> kind, String namespace, String name, Supplier<Optional<T>> ask) {
        var found = all(kind, namespace, name, () -> ask.get().stream().toList()).stream().findFirst();
        if (found.isEmpty() && NAMED.contains(kind)) {
            known.remove(new Question(kind, namespace, name));
        }
        return found;
    }

    /** The group's pods as they are now: if there are others than before, what makes them may have changed, which nobody watches. */
    List<Pod> noted(List<Pod> now) {
        var uids = now.stream().map(p -> p.getMetadata().getUid()).collect(Collectors.toSet());
        if (!uids.equals(pods)) {
            known.keySet().removeIf(q -> !TOLD.contains(q.kind()));
            pods = uids;
        }
        return now;
    }

    /** One of those that were answered in a list, or by itself. */
    Optional<Pod> pod(String namespace, String name, Supplier<Optional<Pod>> ask) {
        return pods().filter(p -> name.equals(p.getMetadata().getName())
                && namespace.equals(p.getMetadata().getNamespace())).findFirst()
                .or(() -> one(Pod.class, namespace, name, ask));
    }

    private Stream<Pod> pods() {
        return known.entrySet().stream().filter(e -> e.getKey().kind().equals(Pod.class))
                .flatMap(e -> e.getValue().stream()).map(Pod.class::cast);
    }

    /** What a watch has told, or what the operator has written since. */
    <T extends HasMetadata> List<T> latest(Class<T> kind, List<T> told) {
        return told.stream().map(o -> latest(kind, o)).filter(ReconcileCache::remains).toList();
    }

    private <T extends HasMetadata> T latest(Class<T> kind, T told) {
        var own = written.get(told.getMetadata().getUid());
        if (own != null && version(own) > version(told)) {
            return kind.cast(own);
        }
        written.remove(told.getMetadata().getUid());
        return told;
    }

    /** What is deleted is gone as soon as nobody holds it, and no kubelet is waited for. */
    private static boolean remains(HasMetadata object) {
        var meta = object.getMetadata();
        return meta.getDeletionTimestamp() == null || !meta.getFinalizers().isEmpty()
                || meta.getDeletionGracePeriodSeconds() != null && meta.getDeletionGracePeriodSeconds() > 0;
    }

    static long version(HasMetadata object) {
        return Long.parseLong(object.getMetadata().getResourceVersion());
    }

    /** The operator has written an object, and this is how it is now. */
    void wrote(HasMetadata object) {
        var kind = object.getClass();
        var meta = object.getMetadata();
        known.replaceAll((question, answer) -> !question.kind().equals(kind)
                ? answer
                : answer.stream().map(o -> Objects.equals(o.getMetadata().getUid(), meta.getUid()) ? object : o)
                        .filter(ReconcileCache::remains).toList());
        known.put(new Question(kind, meta.getNamespace(), meta.getName()),
                Stream.of(object).filter(ReconcileCache::remains).toList());
    }

    /** The same of one that a watch tells of: until it does, the operator knows better. */
    void untold(HasMetadata object) {
        wrote(object);
        written.put(object.getMetadata().getUid(), object);
    }

    /**
     * Nodes are to be asked for again: a deletion is noted with the boot in which it was found, and a machine that came back
     * before may run the pod again.
     *
     * @param node the only one that matters; all if that is not known
     */
    void forgetNodes(Optional<String> node) {
        known.keySet().removeIf(q -> q.kind().equals(Node.class) && node.filter(n -> !n.equals(q.what())).isEmpty());
        since = nanoTime.getAsLong();
    }
}
