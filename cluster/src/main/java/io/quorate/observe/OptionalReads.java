package io.quorate.observe;

import io.quorate.core.reason.Reason;
import io.quorate.core.record.Workload;
import io.quorate.core.state.NextPods;
import io.quorate.port.ApiException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Handles errors in the reads that a group can do without: its workloads, volumes, free capacity, Relocations and other groups. An
 * error normally fails the reconciliation, which is retried. If it persists, each such input is replaced by a cautious default, so
 * that the group is still stopped, fenced and deleted. Not thread-safe.
 */
public final class OptionalReads {

    private final boolean tolerant;
    private Optional<ApiException> error = Optional.empty();

    /** @param tolerant whether to use the defaults instead of throwing */
    public OptionalReads(boolean tolerant) {
        this.tolerant = tolerant;
    }

    /** Returns the first error that was tolerated. */
    public Optional<ApiException> error() {
        return error;
    }

    <T> T orElse(Supplier<T> read, Supplier<T> fallback) {
        try {
            return read.get();
        } catch (ApiException e) {
            tolerate(e);
            return fallback.get();
        }
    }

    /** Notes the error, or throws it if errors are not tolerated. */
    void tolerate(ApiException e) {
        if (!tolerant) {
            throw e;
        }
        error = error.or(() -> Optional.of(e));
    }

    /** Adds a risk that prevents planned moves if an input is missing. */
    NextPods qualify(NextPods nextPods) {
        return error
                .map(_ -> new NextPods(nextPods.requests(), List.of(new NextPods.Risk(Reason.ReconcileFailed,
                        "Quorate cannot read everything that the group depends on.")), nextPods.scheduled(),
                        nextPods.failures()))
                .orElse(nextPods);
    }

    /** Returns the default for a workload: nothing may be started for it. */
    Workload unreadableWorkload() {
        return new Workload.Invalid(
                List.of("the group's workload cannot be read: " + error.map(ApiException::getMessage).orElse("")));
    }
}
