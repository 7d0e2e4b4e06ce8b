package io.quorate;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.OperatorException;
import io.quorate.port.ApiException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Operators one after the other in one process: who loses the lead, because the API server was away or another was
 * quicker, or does not hear any more, is closed, and a new one stands by that remembers nothing of what the old one
 * believed.
 */
final class LeadershipLoop implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(LeadershipLoop.class);
    private static final Duration PAUSE = Duration.ofSeconds(2);

    private final Supplier<QuorateOperator> operators;
    private final AtomicReference<QuorateOperator> current = new AtomicReference<>();
    private final CountDownLatch closed = new CountDownLatch(1);

    LeadershipLoop(Supplier<QuorateOperator> operators) {
        this.operators = operators;
    }

    /** Returns when it is closed. */
    void run() throws InterruptedException {
        do {
            try (var operator = operators.get()) {
                current.set(operator);
                operator.start();
                operator.awaitEnd();
                LOG.warn("This replica has stopped reconciling; it restarts as a standby");
            } catch (KubernetesClientException | OperatorException | ApiException | IllegalStateException e) {
                LOG.warn("Cannot start the operator; retrying: {}", e.getMessage());
            } finally {
                current.set(null);
            }
        } while (!closed.await(PAUSE.toMillis(), TimeUnit.MILLISECONDS));
    }

    /** For the kubelet: whether the process is worth keeping. */
    boolean healthy() {
        return operator().map(QuorateOperator::healthy).orElse(true);
    }

    /** Whether it could look after groups now. */
    boolean ready() {
        return operator().filter(QuorateOperator::ready).isPresent();
    }

    boolean leads() { return operator().filter(QuorateOperator::leads).isPresent(); }

    /** In milliseconds; not a number while none runs. */
    double sinceContact() {
        return operator().map(o -> (double) o.sinceContact().toMillis()).orElse(Double.NaN);
    }

    /** The one that runs now. */
    Optional<QuorateOperator> operator() { return Optional.ofNullable(current.get()); }

    @Override
    public void close() {
        closed.countDown();
        operator().ifPresent(QuorateOperator::close);
    }
}
