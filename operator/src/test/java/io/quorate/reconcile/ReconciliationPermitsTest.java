package io.quorate.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.quorate.fixture.Manifests;
import io.quorate.port.cache.ReadMode;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.AbstractQueuedSynchronizer;
import java.util.concurrent.locks.LockSupport;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/** When a reconciliation waits for a live pass permit. */
@EnableKubernetesMockClient(crud = true, https = false)
class ReconciliationPermitsTest extends ReconciliationFixture {

    /** When a hundred groups lose their node, the first ones must finish their failover while the last ones still wait. */
    @Test
    void only_a_new_live_pass_waits_for_a_permit() {
        loop.permits.acquire(false);
        assertThat(isCachedPass()).isTrue();
        pod("db-0");
        informers.sync(client);
        assertThat(isCachedPass()).as("the live pass is resumed without a permit").isFalse();

        advanceSeconds(3);
        pod("db-1");
        informers.sync(client);

        var newPass = CompletableFuture.supplyAsync(this::isCachedPass);
        Awaitility.await().until(loop.permits::hasQueue);
        loop.permits.release();

        assertThat(newPass.join()).isFalse();
        assertThat(CompletableFuture.runAsync(() -> loop.permits.acquire(false))).as("the permit is released")
                .succeedsWithin(Duration.ofSeconds(30));
    }

    /** For example, the group has asked for a seal, and its live pass expired before the agents reported the seal. */
    @Test
    void a_group_that_is_under_way_does_not_queue_behind_all_idle_groups() throws InterruptedException {
        advanceSeconds(13);
        reconcile();

        assertThat(overtakesAnIdleGroup()).isTrue();
    }

    @Test
    void a_group_that_has_become_ready_queues_like_other_idle_groups() throws InterruptedException {
        heartbeats.onProbe(nanoTime.get(), 0);
        heartbeats.onWatchEvent(Manifests.read(
                "{metadata: {name: w1, resourceVersion: '1'}, spec: {renewTime: '2026-01-01T00:00:00.000000Z'}}",
                Lease.class));
        pod("db-0");
        informers.sync(client);
        reconcile();
        assertThat(stored().holds("Ready")).as(() -> plan().plan().report().conditions().toString()).isTrue();

        assertThat(overtakesAnIdleGroup()).isFalse();
    }

    @Test
    void a_pass_that_expires_between_two_steps_is_renewed_without_a_permit() {
        loop.permits.acquire(false);
        pod("db-0");
        informers.sync(client);

        plan();
        advanceSeconds(3);

        assertThat(nextPlan().api().mode()).isEqualTo(ReadMode.LIVE);
    }

    @Test
    void the_status_after_a_step_is_postponed_and_the_group_is_requeued_for_it() {
        advanceSeconds(13);
        assertThat(reconcile().requeueAfter()).contains(Duration.ofSeconds(1));
        assertThat(reasons()).isEmpty();

        advanceSeconds(1);
        reconcile();
        assertThat(reasons()).isNotEmpty();
    }

    @Test
    void a_waiting_group_skips_its_live_pass_while_other_groups_queue_for_theirs() throws InterruptedException {
        suspend();
        loop.permits.acquire(false);
        var queued = queueIdleGroup();
        advanceSeconds(40);

        assertThat(isCachedPass()).isTrue();

        loop.permits.release();
        queued.join();
    }

    /** Makes the group queue for a live pass after two idle groups, and hands out two permits. */
    private boolean overtakesAnIdleGroup() throws InterruptedException {
        advanceSeconds(3);
        pod("db-1");
        informers.sync(client);
        loop.permits.acquire(false);
        var idle = List.of(queueIdleGroup(), queueIdleGroup());
        var pass = queue(this::plan);
        loop.permits.release();
        loop.permits.release();
        Awaitility.await().forever().until(() -> !pass.isAlive() || !idle.getLast().isAlive());
        var overtook = idle.getLast().isAlive();
        loop.permits.release();
        pass.join();
        return overtook;
    }

    private Thread queueIdleGroup() { return queue(() -> loop.permits.acquire(false)); }

    /** Starts a thread, and returns once it is waiting for a permit. */
    private static Thread queue(Runnable work) {
        var thread = Thread.startVirtualThread(work);
        Awaitility.await().forever()
                .until(() -> LockSupport.getBlocker(thread) instanceof AbstractQueuedSynchronizer blocker
                        && Semaphore.class.equals(blocker.getClass().getEnclosingClass()));
        return thread;
    }
}
