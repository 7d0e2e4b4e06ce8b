package io.quorate.port.cache;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.quorate.api.v1alpha1.NodeFence;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The read state of one group: its {@link ReadMode}, and the earlier results that are still valid. Not thread-safe; a group is reconciled
 * by one thread at a time.
 */
public final class ReconcileCache {

    /** A step takes milliseconds. A live pass that is older than this was delayed, and must read everything again. */
    static final Duration LIVE_PASS_TIMEOUT = Duration.ofSeconds(2);

    private final LongSupplier nanoTime;
    private final ReadResults results = new ReadResults();
    private final OwnWrites ownWrites = new OwnWrites();
    private final DeletedPods deletedPods = new DeletedPods();
    private ReadMode mode;
    /** The oldest request of another group that may be reused for Nodes, their Leases and records, and the pods on them. */
    private long nodesSince;
    /** The same for the list of NodeFences. */
    private long fencesSince;
    /** When the live pass whose results are kept expires. In a cached pass, it is present only if that live pass may be resumed. */
    private OptionalLong livePassExpiry;

    /**
     * Creates an empty cache in mode {@link ReadMode#LIVE}.
     *
     * @param nanoTime the operator's monotonic clock
     */
    public ReconcileCache(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        beginLive();
    }

    public ReadMode mode() { return mode; }

    /** Returns whether a live pass is in progress and has not expired. */
    public boolean isInLivePass() {
        return !mode.isCached() && hasLivePass();
    }

    private boolean hasLivePass() {
        return livePassExpiry.isPresent() && nanoTime.getAsLong() - livePassExpiry.getAsLong() <= 0;
    }

    /** Begins a live pass that reads everything again. */
    public void beginLive() {
        results.clear();
        ownWrites.clear();
        mode = ReadMode.LIVE;
        var now = nanoTime.getAsLong();
        livePassExpiry = OptionalLong.of(now + LIVE_PASS_TIMEOUT.toNanos());
        nodesSince = now;
        fencesSince = now;
    }

    /** Begins a live pass because a cached pass has found work to do. */
    public void beginLiveAfterEvent() {
        beginLive();
        mode = ReadMode.LIVE_AFTER_EVENT;
    }

    /**
     * Resumes the latest live pass if it is resumable and has not expired. Pods and changed objects are read again.
     *
     * @param hasChanged whether an object has been updated or deleted since it was read
     * @return whether the pass was resumed
     */
    public boolean tryResumeLive(Predicate<HasMetadata> hasChanged) {
        if (!hasLivePass()) {
            return false;
        }
        results.invalidateChanged(hasChanged);
        mode = ReadMode.LIVE_AFTER_EVENT;
        return true;
    }

    /**
     * Ends the live pass, if there is one, because no step is left. The next pass is a cached one.
     *
     * @param resumable whether more steps are expected soon, for which the live pass may be resumed
     */
    public void endLive(boolean resumable) {
        mode = ReadMode.CACHED;
        if (!(resumable && hasLivePass())) {
            livePassExpiry = OptionalLong.empty();
            // An idle group would otherwise keep its own copies of its pods and nodes.
            results.invalidate(CacheKey::hasInformer);
        }
    }

    /**
     * Makes the next cached pass read the kinds without an informer again.
     *
     * @param maxAge the maximum age of the node Leases and node loads that the pass may reuse from other groups
     */
    public void resync(Duration maxAge) {
        results.clear();
        endLive(false);
        nodesSince = nanoTime.getAsLong() - maxAge.toNanos();
    }

    /** Makes the following lists of NodeFences contain a new one, which neither the informer nor an earlier request has. */
    void onFenceCreated(NodeFence fence) {
        results.invalidate(key -> key.is(NodeFence.class));
        fencesSince = nanoTime.getAsLong();
        ownWrites.addCreated(fence);
    }

    /**
     * Makes the next read of a node a new request. A pod's deletion is recorded with the node's boot ID, which must be read after
     * the deletion: a node that rebooted before the deletion may be running the pod again.
     *
     * @param node the pod's node, or empty to invalidate all nodes
     */
    void invalidateNodes(Optional<String> node) {
        results.invalidate(key -> key.is(Node.class) && node.map(key.selector()::equals).orElse(true));
        nodesSince = nanoTime.getAsLong();
    }

    /** Makes the next read of the pod's node a new request if the pod is deleted and has changed; see {@link DeletedPods}. */
    void onLivePod(Pod pod) {
        deletedPods.onRead(pod, nanoTime.getAsLong())
                .ifPresent(node -> results.invalidate(new CacheKey(Node.class, null, node)::equals));
    }

    /** Like {@link #onLivePod}, for all pods with the group's label. */
    void onLiveGroupPods(List<Pod> pods) {
        deletedPods.retain(pods);
        pods.forEach(this::onLivePod);
    }

    /** Returns the monotonic time after which another group must have requested the node for its response to be reused. */
    long nodeReadSince(String node) {
        return deletedPods.nodeReadSince(node, nodesSince);
    }

    /** Returns the earlier result of a request if the mode allows it, and otherwise fetches and stores a new one. */
    <T extends HasMetadata> List<T> read(ReadMode readMode, Class<T> kind, String namespace, Object selector,
            Supplier<List<T>> fetch) {
        var key = new CacheKey(kind, namespace, selector);
        var earlier = results.get(key).filter(_ -> !(readMode.isCached() && key.hasInformer()));
        if (earlier.isPresent()) {
            return earlier.get().stream().map(kind::cast).toList();
        }
        var fetched = fetch.get();
        results.put(key, fetched);
        return fetched;
    }

    long nodesSince() { return nodesSince; }

    long fencesSince() { return fencesSince; }

    ReadResults results() { return results; }

    OwnWrites ownWrites() { return ownWrites; }
}
