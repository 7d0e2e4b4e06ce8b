package io.quorate.watch;

import io.quorate.api.v1alpha1.Names;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.core.reason.Reason;
import io.quorate.core.report.ConditionType;
import io.quorate.core.report.Report.Answer;
import io.quorate.core.report.Report.Condition;
import io.quorate.observe.DrainCheck;
import io.quorate.observe.policy.Declarations;
import io.quorate.port.ApiException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Provides the condition {@code DrainProtected}. It repeats one {@link DrainCheck} for all groups, and only while a group that blocks
 * drains is being reconciled, so a standby makes no requests. One thread calls {@link #poll}; {@link #conditionOf} is thread-safe.
 */
public final class DrainWebhookMonitor {

    public static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    private static final Logger LOG = LoggerFactory.getLogger(DrainWebhookMonitor.class);
    private static final Duration AFTER_SUCCESS = Duration.ofMinutes(1);
    private static final Duration AFTER_FAILURE = Duration.ofSeconds(5);
    private static final Duration AFTER_REPORTED_FAILURE = Duration.ofSeconds(15);
    /** Spans at least 20 s, in which a new replica becomes ready and the API servers load its CA bundle. */
    private static final int FAILURES_TO_REPORT = 5;

    private final Optional<DrainCheck> check;
    private final Supplier<List<ResourceGroup>> groups;
    private final Consumer<ResourceGroup> enqueue;
    private final LongSupplier nanoTime;
    private final AtomicBoolean needed = new AtomicBoolean();
    private volatile Optional<Condition> result = Optional.empty();
    private int failures;
    private long dueAt;

    /**
     * @param check empty if the drain webhook is disabled
     * @param groups all cached groups
     */
    public DrainWebhookMonitor(Optional<DrainCheck> check, Supplier<List<ResourceGroup>> groups,
            Consumer<ResourceGroup> enqueue, LongSupplier nanoTime) {
        this.check = check;
        this.groups = groups;
        this.enqueue = enqueue;
        this.nanoTime = nanoTime;
        dueAt = nanoTime.getAsLong();
    }

    /** Returns the condition of a group, or empty if it does not block drains. Makes no request. */
    public Optional<Condition> conditionOf(ResourceGroup group) {
        if (!blocksDrain(group)) {
            return Optional.empty();
        }
        if (check.isEmpty()) {
            return Optional.of(DrainCheck.DISABLED);
        }
        needed.set(true);
        return result.or(() -> previous(group)).or(() -> Optional.of(DrainCheck.PENDING));
    }

    /** Keeps the previous leader's result until there is a new one, so that a change of leader does not rewrite each status twice. */
    private static Optional<Condition> previous(ResourceGroup group) {
        return group.condition(Names.DRAIN_PROTECTED).flatMap(reported -> Reason.parse(reported.getReason())
                .flatMap(reason -> switch (reason) {
                    case DrainWebhookReachable -> Optional.of(DrainCheck.REACHABLE);
                    case DrainWebhookUnreachable -> Optional.of(DrainCheck.UNREACHABLE);
                    case DrainWebhookUnverified ->
                        Optional.of(ConditionType.DrainProtected.unknown(reason, reported.getMessage()));
                    default -> Optional.empty();
                }));
    }

    /** Runs the check if it is due, and enqueues the groups if its result has changed. Blocks for the time of one request. */
    public void poll() {
        if (nanoTime.getAsLong() - dueAt < 0 || !needed.getAndSet(false)) {
            return;
        }
        var delay = AFTER_FAILURE;
        try {
            var group = groups.get().stream().filter(DrainWebhookMonitor::blocksDrain).findFirst();
            if (group.isEmpty()) {
                result = Optional.empty();
                failures = 0;
                return;
            }
            needed.set(true);
            delay = onResult(check.orElseThrow().run(group.get().getMetadata().getNamespace()));
        } catch (ApiException e) {
            LOG.debug("Cannot check the drain webhook; retrying: {}", e.getMessage());
        } catch (RuntimeException e) { // A scheduled task that throws is never run again.
            LOG.error("Cannot check the drain webhook because of a bug in Quorate; retrying", e);
        }
        dueAt = nanoTime.getAsLong() + delay.toNanos();
    }

    /** Returns the time until the next check. */
    private Duration onResult(Condition found) {
        var reached = found.answer() == Answer.TRUE;
        failures = reached ? 0 : Math.min(failures + 1, FAILURES_TO_REPORT);
        if (!reached && failures < FAILURES_TO_REPORT) {
            return AFTER_FAILURE;
        }
        // Only the reason is compared, because the text of a rejection may differ each time.
        if (result.filter(known -> known.reason() == found.reason()).isEmpty()) {
            if (reached) {
                LOG.info("{}", found.message());
            } else {
                LOG.warn("{}", found.message());
            }
            result = Optional.of(found);
            groups.get().stream().filter(DrainWebhookMonitor::blocksDrain).forEach(enqueue);
        }
        return reached ? AFTER_SUCCESS : AFTER_REPORTED_FAILURE;
    }

    private static boolean blocksDrain(ResourceGroup group) {
        try {
            return group.getSpec() != null && Declarations.blocksDrain(group);
        } catch (IllegalArgumentException _) { // The group's own reconciliation reports an invalid spec.
            return false;
        }
    }
}
